package dev.bourse.classification.registry;

import dev.bourse.classification.evaluation.BatchEngine;
import dev.bourse.classification.partition.EngineVersion;
import dev.bourse.classification.payload.EngineLoader;
import dev.bourse.classification.python.PythonOptions;
import dev.bourse.market.calendar.TradingCalendar;
import dev.bourse.market.instrument.Universe;
import dev.bourse.platform.config.CommandFaults;
import dev.bourse.platform.config.SettingSources;
import dev.bourse.platform.config.Settings;
import dev.bourse.platform.file.FileFailures;
import dev.bourse.platform.redis.RedisAddress;
import dev.bourse.platform.redis.RedisLink;
import dev.bourse.platform.telemetry.Logging;
import dev.bourse.platform.time.Clock;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import java.util.regex.Pattern;

/** {@code ./bourse engine}: stores engines in the registry, lists and removes them. */
public final class EngineCommand {
    private static final List<String> USAGE = List.of(
            "usage: ./bourse engine put ID FILE     stores a program (.py), a model or parameters as the new version",
            "       ./bourse engine list            shows the engines and where they run",
            "       ./bourse engine info ID         shows the versions of an engine",
            "       ./bourse engine remove ID       removes an engine",
            "",
            "  --redis.url=URL  the Redis of the cluster, default: the one that './bourse run' started in this folder");
    private static final Pattern ID = Pattern.compile("[a-z][a-z0-9-]{0,31}");
    private static final Duration TIMEOUT = Duration.ofSeconds(30);
    private static final long MEGABYTE = 1 << 20;

    private final EngineRegistry registry;
    private final Vertx vertx;
    private final PrintStream out;
    private final PythonOptions python;

    private EngineCommand(Vertx vertx, EngineRegistry registry, PythonOptions python, PrintStream out) {
        this.vertx = vertx;
        this.registry = registry;
        this.python = python;
        this.out = out;
    }

    /** Runs a command. The exit code is 1 if it fails. */
    public static void main(String[] arguments) {
        System.exit(run(Arrays.asList(arguments), System.getenv(), System.out, System.err));
    }

    /** Runs a command and returns its exit code. Blocks. */
    public static int run(List<String> arguments, Map<String, String> environment, PrintStream out, PrintStream err) {
        List<String> words =
                arguments.stream().takeWhile(word -> !word.startsWith("-")).toList();
        if (!isComplete(words)) {
            boolean help = arguments.contains("--help") || arguments.contains("-h");
            USAGE.forEach(help ? out::println : err::println);
            return help ? 0 : 1;
        }
        Settings settings =
                Settings.of(SettingSources.read(arguments.subList(words.size(), arguments.size()), environment));
        PythonOptions python = PythonOptions.from(settings).forOwnFile();
        Optional<RedisAddress> address = RedisAddress.fromCommand(settings);
        if (address.isEmpty() && CommandFaults.of(settings).isEmpty()) {
            settings.fault(
                    "redis.url", "is not set, name the Redis of the cluster, or use the folder of './bourse run'");
        }
        List<String> faults = CommandFaults.of(settings);
        if (!faults.isEmpty()) {
            faults.forEach(fault -> err.println("bourse: " + fault));
            return 1;
        }
        Logging.muteConnections();
        Vertx vertx = Vertx.vertx();
        RedisLink redis = RedisLink.open(vertx, address.orElseThrow(), TIMEOUT, opened -> Future.succeededFuture());
        try {
            join(redis.connected(TIMEOUT));
            return new EngineCommand(vertx, new EngineRegistry(vertx, redis), python, out).run(words);
        } catch (IllegalArgumentException | IOException invalid) {
            err.println("bourse: " + FileFailures.message(invalid));
            return 1;
        } catch (CompletionException failed) {
            err.println("bourse: "
                    + Optional.ofNullable(failed.getCause()).orElse(failed).getMessage());
            return 1;
        } finally {
            // In two steps, because a future of a closed event loop never completes.
            join(redis.close().otherwiseEmpty());
            join(vertx.close());
        }
    }

    private static boolean isComplete(List<String> words) {
        return switch (words.isEmpty() ? "" : words.getFirst()) {
            case "put" -> words.size() == 3;
            case "list" -> words.size() == 1;
            case "info", "remove" -> words.size() == 2;
            default -> false;
        };
    }

    private int run(List<String> words) throws IOException {
        return switch (words.getFirst()) {
            case "put" -> put(words.get(1), Path.of(words.get(2)));
            case "info" -> info(words.get(1));
            case "remove" -> remove(words.get(1));
            default -> list();
        };
    }

    private int put(String id, Path file) throws IOException {
        if (!ID.matcher(id).matches()) {
            throw new IllegalArgumentException("the id '" + id
                    + "' is not allowed, allowed are up to 32 small letters, digits and hyphens, a letter first");
        }
        if (!Files.isRegularFile(file)) {
            throw new IllegalArgumentException(file + " is no file with a payload, check its name");
        }
        if (Files.size(file) == 0) {
            throw new IllegalArgumentException(file + " is empty, allowed is a file with a payload");
        }
        EngineVersion version = read(id, file);
        try (FileChannel channel = FileChannel.open(file)) {
            long[] percent = {0};
            join(registry.put(version, offset -> chunk(channel, offset), Clock.SYSTEM.millis(), stored -> {
                long now = 10 * (10 * stored / version.bytes());
                if (now > percent[0]) {
                    percent[0] = now;
                    out.println(now + " % of " + size(version) + " stored");
                }
            }));
        }
        out.println(version + " is stored. './bourse engine list' shows where it runs");
        return 0;
    }

    /** Loads the engine once, so that a payload that cannot be used is not stored. */
    private EngineVersion read(String id, Path file) throws IOException {
        EngineLoader factories = EngineLoader.fromClassPath();
        if (factories.knows(id) && PayloadLoader.isPython(file)) {
            throw new IllegalArgumentException("the id '" + id + "' belongs to a Java engine, choose another one");
        }
        PayloadLoader loader = new PayloadLoader(
                factories, () -> Universe.EMPTY, TradingCalendar.of(TradingCalendar.CONTINUOUS), python, () -> {});
        try (BatchEngine engine = loader.load(id, file)) {
            return new EngineVersion(
                    id,
                    engine.version(),
                    PayloadFolder.sha256(file),
                    Files.size(file),
                    engine.classes(),
                    engine.restingClass(),
                    engine.market());
        }
    }

    private Future<Buffer> chunk(FileChannel channel, long offset) {
        return vertx.executeBlocking(() -> {
            ByteBuffer bytes = ByteBuffer.allocate(EngineRegistry.CHUNK_BYTES);
            while (bytes.hasRemaining() && channel.read(bytes, offset + bytes.position()) >= 0) {
                // Reads the rest.
            }
            return Buffer.buffer(Arrays.copyOf(bytes.array(), bytes.position()));
        });
    }

    private int list() {
        Map<String, RegistryEntry> entries = join(registry.list());
        Map<String, String> reports = join(registry.reports());
        if (entries.isEmpty()) {
            out.println("There are no engines in the registry. './bourse engine put ID FILE' stores one.");
        }
        entries.forEach((id, entry) -> out.printf(
                "%-20s version %-10s %10s   %s%n",
                id, entry.current().name(), size(entry.current()), reports.getOrDefault(id, "no process has it yet")));
        return 0;
    }

    private int info(String id) {
        RegistryEntry entry = join(registry.list()).get(id);
        if (entry == null) {
            throw unknown(id);
        }
        out.println("stored    " + Instant.ofEpochMilli(entry.time()));
        print("current ", entry.current());
        entry.previous().ifPresent(previous -> print("previous", previous));
        out.println("status    " + join(registry.reports()).getOrDefault(id, "no process has it yet"));
        return 0;
    }

    private void print(String which, EngineVersion version) {
        out.println(which + "  version " + version.name() + ", " + size(version) + ", sha-256 " + version.sha256());
        out.println("          classes " + String.join(", ", version.classes())
                + (version.restingClass().isEmpty() ? "" : ", normal class " + version.restingClass())
                + (version.market().isEmpty() ? "" : ", needs " + String.join(", ", version.market())));
    }

    private int remove(String id) {
        if (!join(registry.remove(id))) {
            throw unknown(id);
        }
        out.println("engine '" + id + "' is removed");
        return 0;
    }

    private static IllegalArgumentException unknown(String id) {
        return new IllegalArgumentException(
                "there is no engine '" + id + "' in the registry; './bourse engine list' shows them");
    }

    private static String size(EngineVersion version) {
        return version.bytes() < MEGABYTE ? version.bytes() + " bytes" : version.bytes() / MEGABYTE + " MB";
    }

    private static <T> T join(Future<T> future) {
        return future.toCompletionStage().toCompletableFuture().join();
    }
}
