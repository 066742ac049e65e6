package dev.bourse.cli.restore;

import dev.bourse.classification.ClassificationGroup;
import dev.bourse.data.DataGroup;
import dev.bourse.data.feed.ExchangeFeed;
import dev.bourse.exchange.ExchangeTool;
import dev.bourse.platform.config.SettingSources;
import dev.bourse.platform.config.Settings;
import dev.bourse.platform.file.FileFailures;
import dev.bourse.platform.file.PrivateFiles;
import dev.bourse.platform.launch.Application;
import dev.bourse.platform.time.Clock;
import dev.bourse.state.StateGroup;
import java.io.IOException;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * {@code ./bourse restore}: shows the exchange as it was at a moment of its archive, or creates a node's directory from
 * the archive.
 */
public final class RestoreCommand {
    private static final List<String> USAGE = List.of(
            "usage: ./bourse restore --at=TIME [--archive=FOLDER] [--history=1h] [--to=FOLDER] [--KEY=VALUE ...]",
            "       ./bourse restore ARCHIVE DIRECTORY",
            "",
            "The first form shows the exchange as it was at a moment, in a separate process that only reads:",
            "  --at=TIME         time with its zone, such as 2026-12-22T14:30:05.123456Z, or microseconds since 1970",
            "  --sequence=N      in place of --at: after the change with this sequence, as trades and books have it",
            "  --order=ID        in place of --at: directly before the first trade of this order",
            "  --follow          in place of --at: the present, as far as the node has archived it",
            "  --archive=FOLDER  archive of a node's journal, default: exchange.archive",
            "  --history=1h      trades, candles and analysis begin this long before the moment",
            "  --to=FOLDER       new folder for candles and logs, default: a temporary one",
            "  --web.port=8180   port of the page, and other settings of 'run'",
            "",
            "The second form creates the directory of a node from its archive, to start the node again.");

    private RestoreCommand() {}

    /** Runs until the process is stopped, or exits with 1 if the input is invalid. */
    public static void main(String[] arguments) {
        if (arguments.length > 0 && !arguments[0].startsWith("-")) {
            System.exit(ExchangeTool.commandLine()
                    .execute(Stream.concat(Stream.of("restore"), Arrays.stream(arguments))
                            .toArray(String[]::new)));
        }
        int code = run(Arrays.asList(arguments), System.getenv(), System.out, System.err);
        if (code >= 0) {
            System.exit(code);
        }
    }

    private static int run(List<String> arguments, Map<String, String> environment, PrintStream out, PrintStream err) {
        if (arguments.isEmpty() || arguments.contains("--help") || arguments.contains("-h")) {
            USAGE.forEach(out::println);
            return 0;
        }
        SettingSources sources = SettingSources.read(arguments, environment);
        RestoreOptions options = RestoreOptions.from(
                sources.arguments(),
                Settings.of(sources).text("exchange.archive", ""),
                Instant.ofEpochMilli(Clock.SYSTEM.millis()));
        if (!options.faults().isEmpty()) {
            options.faults().forEach(fault -> err.println("bourse: " + fault));
            return 1;
        }
        try {
            out.println("Reading " + options.archive() + " ...");
            Restored restored = options.moment().restore(options.archive(), options.history());
            Path folder = options.folder().isPresent()
                    ? PrivateFiles.folder(options.folder().get())
                    : Files.createTempDirectory("bourse-restored-");
            RestoredGroup services = new RestoredGroup(restored, () -> {
                if (options.folder().isEmpty()) {
                    delete(folder);
                }
            });
            Application.main(
                    options.arguments(folder).toArray(String[]::new),
                    new DataGroup(settings -> Optional.of(new ExchangeFeed(reading -> restored.exchange()))),
                    new StateGroup(),
                    new ClassificationGroup(),
                    services.page(),
                    services);
            return -1;
        } catch (IOException unusable) {
            err.println("bourse: " + FileFailures.message(unusable));
            return 1;
        }
    }

    private static void delete(Path folder) {
        try (Stream<Path> files = Files.walk(folder)) {
            for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                Files.delete(file);
            }
        } catch (IOException failed) {
            throw new UncheckedIOException("cannot delete " + folder, failed);
        }
    }
}
