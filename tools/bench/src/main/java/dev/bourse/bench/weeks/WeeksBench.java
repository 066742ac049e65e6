package dev.bourse.bench.weeks;

import dev.bourse.bench.process.LauncherFlags;
import dev.bourse.cli.cluster.GroupProcess;
import dev.bourse.exchange.client.NodePorts;
import dev.bourse.platform.process.ChildProcess;
import dev.bourse.platform.process.FreePorts;
import dev.bourse.platform.process.JavaCommand;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.agrona.IoUtil;
import org.agrona.concurrent.IdleStrategy;
import org.agrona.concurrent.SleepingMillisIdleStrategy;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/**
 * Runs the default market through many short days, so that snapshots, the end of the day and retention happen again and
 * again. What still grows in the last third would fill the machine sooner or later.
 */
@Command(
        name = "weeks",
        description = "Track the default market's memory, disk, threads and open files over many trading days.")
public final class WeeksBench implements Callable<Integer> {
    private static final int SAMPLES = 180;
    private static final double MEGABYTE = 1 << 20;
    private static final String MEMORY = "memory, MB";
    private static final String DISK = "disk, MB";
    private static final String COUNTS = "threads and open files";

    /** Bounds that the short run reaches, and that a real one reaches after hours or months. */
    private static final List<String> EARLY_BOUNDS = List.of(
            "--exchange.retained-output-bytes=" + (64 << 20),
            "--exchange.segment-bytes=" + (16 << 20),
            "--reporting.retention=30d",
            "--gateway.kept-events=200000",
            "--gateway.kept-orders=50000");

    @Option(names = "--minutes", paramLabel = "N", description = "Duration of the run.")
    private int minutes = 90;

    @Option(names = "--day", paramLabel = "SECONDS", description = "Length of a day.")
    private int daySeconds = 60;

    @Option(names = "--plot", paramLabel = "FILE", description = "SVG file for the plot.")
    private Path plot = Path.of("target", "weeks.svg");

    @Option(names = "--folder", paramLabel = "DIR", description = "Keep the market and its log in this directory.")
    private @Nullable Path kept;

    private final TrendPlot trends = new TrendPlot();
    private final AtomicInteger complaints = new AtomicInteger();

    @Override
    public Integer call() throws IOException {
        if (minutes < 1 || daySeconds < 10) {
            throw new IllegalArgumentException("--minutes must be 1 or more, and --day 10 or more");
        }
        Path folder = kept == null ? Files.createTempDirectory("bourse-bench") : Files.createDirectories(kept);
        Files.createDirectories(plot.toAbsolutePath().getParent());
        GroupProcess bourse = start(folder);
        try {
            bourse.awaitUp();
            follow(bourse, folder);
        } finally {
            bourse.terminate();
            if (!bourse.awaitEnd(30)) {
                bourse.kill();
            }
            if (kept == null) {
                IoUtil.delete(folder.toFile(), true);
            }
        }
        trends.table().forEach(System.out::println);
        System.out.printf(
                "%n%d days have ended, and the log has %d warnings and errors. The plot is in %s%n",
                minutes * 60 / daySeconds, complaints.get(), plot);
        return 0;
    }

    private GroupProcess start(Path folder) throws IOException {
        List<String> command = JavaCommand.of(ShortDays.class, LauncherFlags.of("run", "1g"));
        command.addAll(List.of(
                String.valueOf(daySeconds),
                "--log.console=true",
                "--exchange.confirm-clock=always",
                "--exchange.port=" + FreePorts.firstOf(NodePorts.OF_A_NODE)));
        command.addAll(EARLY_BOUNDS);
        Stream.of("management", "gateway", "marketdata", "web", "fix", "reporting", "history")
                .forEach(server -> command.add("--" + server + ".port=0"));
        Stream.of("gateway", "marketdata", "reporting", "history")
                .forEach(model -> command.add("--" + model + ".snapshot-interval=" + daySeconds + "s"));
        return new GroupProcess(
                "bourse", new ProcessBuilder(command).directory(folder.toFile()), folder.resolve("out.log"), line -> {
                    if (line.contains(" WARN ") || line.contains(" ERROR ")) {
                        complaints.incrementAndGet();
                    }
                });
    }

    private void follow(GroupProcess bourse, Path folder) throws IOException {
        IdleStrategy pause = new SleepingMillisIdleStrategy(TimeUnit.MINUTES.toMillis(minutes) / SAMPLES);
        long began = System.nanoTime();
        for (double minute = 0; minute < minutes; minute = (System.nanoTime() - began) / 60e9) {
            ProcessHandle process = bourse.process().toHandle();
            trends.add(MEMORY, "private, of Bourse", minute, privateMegabytes(process));
            trends.add(
                    MEMORY,
                    "heap, committed",
                    minute,
                    bourse.metric("jvm_memory_committed_bytes{area=\"heap\"") / MEGABYTE);
            trends.add(MEMORY, "heap, in use", minute, bourse.metric("jvm_memory_used_bytes{area=\"heap\"") / MEGABYTE);
            trends.add(
                    MEMORY,
                    "private, of its servers",
                    minute,
                    process.descendants()
                            .mapToDouble(WeeksBench::privateMegabytes)
                            .sum());
            trends.add(COUNTS, "threads", minute, entries(process, "task"));
            trends.add(COUNTS, "open files", minute, entries(process, "fd"));
            for (Map.Entry<String, Long> store : diskBytes(folder).entrySet()) {
                trends.add(DISK, store.getKey(), minute, store.getValue() / MEGABYTE);
            }
            // So that a long run can be watched, and leaves a plot if it fails.
            Files.writeString(plot, trends.svg());
            pause.idle();
        }
    }

    /** The memory that belongs to no file, or 0 if the process has ended. */
    private static double privateMegabytes(ProcessHandle process) {
        try (Stream<String> status = Files.lines(Path.of("/proc/" + process.pid() + "/status"))) {
            return status.filter(line -> line.startsWith("RssAnon:"))
                    .mapToDouble(line -> Long.parseLong(line.replaceAll("\\D", "")) / 1024.0)
                    .sum();
        } catch (IOException | UncheckedIOException ended) {
            return 0;
        }
    }

    private static int entries(ProcessHandle process, String folder) throws IOException {
        try (Stream<Path> entries = Files.list(Path.of("/proc/" + process.pid(), folder))) {
            return (int) entries.count();
        }
    }

    /** The blocks in use by each store, whose files can be sparse. */
    private static Map<String, Long> diskBytes(Path folder) throws IOException {
        Process du = ChildProcess.withoutLog(new ProcessBuilder("sh", "-c", "du -sk data/*/ .bourse/*/")
                .directory(folder.toFile())
                .redirectError(ProcessBuilder.Redirect.DISCARD));
        try (BufferedReader lines = du.inputReader(StandardCharsets.UTF_8)) {
            return lines.lines()
                    .map(line -> line.split("\t", 2))
                    .collect(Collectors.toMap(row -> row[1], row -> Long.parseLong(row[0]) << 10));
        }
    }
}
