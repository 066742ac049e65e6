package dev.bourse.bench.matching;

import dev.bourse.exchange.commandfile.CommandFileException;
import java.io.IOException;
import java.lang.management.GarbageCollectorMXBean;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.Callable;
import org.HdrHistogram.Histogram;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Compares the order book with that of exchange-core, in turns in one JVM, with a dense and a sparse stream. */
@Command(name = "match", description = "Compare the order book with exchange-core and a no-op baseline.")
public final class MatchingBench implements Callable<Integer> {
    private static final int PREFILL = 1_000;

    @Option(names = "--runs", paramLabel = "N", description = "Number of measured runs.")
    private int runs = 15;

    @Option(names = "--warmup", paramLabel = "N", description = "Number of warm-up runs.")
    private int warmUps = 6;

    @Option(names = "--stream", paramLabel = "FILE", description = "File of recorded commands for the dense stream.")
    private Path dense =
            Path.of(System.getenv().getOrDefault("BOURSE_DATA", "../shared/data"), "match", "stream.csv.gz");

    @Option(names = "--dense-only", description = "Skip the sparse stream.")
    private boolean denseOnly;

    @Option(names = "--scattered", description = "Add a stream in which almost every order has a different price.")
    private boolean scattered;

    private final com.sun.management.ThreadMXBean threads =
            (com.sun.management.ThreadMXBean) ManagementFactory.getThreadMXBean();

    @Override
    public Integer call() throws IOException, CommandFileException {
        System.out.println("JVM " + Runtime.version() + ", collectors "
                + ManagementFactory.getGarbageCollectorMXBeans().stream()
                        .map(GarbageCollectorMXBean::getName)
                        .toList() + ", " + Runtime.getRuntime().availableProcessors() + " processors");
        if (Files.exists(dense)) {
            compare(CommandColumns.read("dense", dense, PREFILL));
        } else {
            System.out.println("dense stream SKIPPED: there is no file " + dense + ", set one with --stream");
        }
        if (!denseOnly) {
            compare(SparseStream.generate(false));
        }
        if (scattered) {
            compare(SparseStream.generate(true));
        }
        return 0;
    }

    private void compare(CommandColumns commands) {
        List<BookContender> contenders = List.of(new NullBook(), new BourseBook(), new ExchangeCoreBook());
        List<Measured> measured = new ArrayList<>();
        contenders.forEach(contender -> measured.add(new Measured(contender, runs)));
        for (int run = -warmUps; run < runs; run++) {
            for (Measured each : measured) {
                each.throughput(commands, run, threads);
            }
        }
        for (int run = 0; run < 6; run++) {
            for (Measured each : measured) {
                each.latency(commands, run >= 3);
            }
        }
        report(commands, measured);
    }

    private static void report(CommandColumns commands, List<Measured> measured) {
        System.out.printf(
                "%n%s: %,d timed commands after %,d untimed%n",
                commands.name, commands.size - commands.untimed, commands.untimed);
        System.out.printf(
                "%-14s %8s %8s %8s %8s %8s | %7s %7s %7s %8s | %9s  %s%n",
                "book",
                "cpu ns",
                "ns/cmd",
                "min",
                "max",
                "M cmd/s",
                "p50 ns",
                "p99",
                "p99.9",
                "p99.99",
                "bytes/cmd",
                "outcome");
        measured.forEach(each -> System.out.println(each.line()));
        Measured bourse = measured.get(1);
        Measured peer = measured.get(2);
        System.out.printf(
                "bourse is %.2f times as fast as exchange-core by the clock, %.2f times by processor time%n",
                peer.median() / bourse.median(), peer.cpuMedian() / bourse.cpuMedian());
    }

    /** The measurements of one book with one stream. */
    private static final class Measured {
        private final BookContender contender;
        private final double[] nanosPerCommand;
        private final double[] cpuNanosPerCommand;
        private final Histogram latency = new Histogram(60_000_000_000L, 3);
        private double bytesPerCommand;

        Measured(BookContender contender, int runs) {
            this.contender = contender;
            this.nanosPerCommand = new double[runs];
            this.cpuNanosPerCommand = new double[runs];
        }

        /** Measures a run. A negative number is a warm-up. */
        void throughput(CommandColumns commands, int run, com.sun.management.ThreadMXBean threads) {
            prepare(commands);
            // Pools can still grow in the first third of the commands, so bytes are counted after it.
            int steady = commands.size / 3;
            long start = System.nanoTime();
            long cpu = threads.getCurrentThreadCpuTime();
            contender.run(commands, commands.untimed, steady);
            long bytes = threads.getCurrentThreadAllocatedBytes();
            contender.run(commands, steady, commands.size);
            cpu = threads.getCurrentThreadCpuTime() - cpu;
            long nanos = System.nanoTime() - start;
            bytes = threads.getCurrentThreadAllocatedBytes() - bytes;
            if (run >= 0) {
                nanosPerCommand[run] = nanos / (double) (commands.size - commands.untimed);
                cpuNanosPerCommand[run] = cpu / (double) (commands.size - commands.untimed);
                bytesPerCommand = bytes / (double) (commands.size - steady);
            }
        }

        void latency(CommandColumns commands, boolean measured) {
            prepare(commands);
            if (!measured) {
                latency.reset();
            }
            contender.runTimed(commands, commands.untimed, commands.size, latency);
            if (!measured) {
                latency.reset();
            }
        }

        @SuppressWarnings("CallToSystemGc") // The garbage of one book must not slow down the next one.
        private void prepare(CommandColumns commands) {
            contender.reset();
            contender.run(commands, 0, commands.untimed);
            System.gc();
        }

        double median() {
            return sorted(nanosPerCommand)[nanosPerCommand.length / 2];
        }

        double cpuMedian() {
            return sorted(cpuNanosPerCommand)[cpuNanosPerCommand.length / 2];
        }

        private static double[] sorted(double[] values) {
            double[] sorted = values.clone();
            Arrays.sort(sorted);
            return sorted;
        }

        String line() {
            double[] sorted = sorted(nanosPerCommand);
            return "%-14s %8.1f %8.1f %8.1f %8.1f %8.2f | %7d %7d %7d %8d | %9.4f  %s"
                    .formatted(
                            contender.name(),
                            cpuMedian(),
                            median(),
                            sorted[0],
                            sorted[sorted.length - 1],
                            1e3 / median(),
                            latency.getValueAtPercentile(50),
                            latency.getValueAtPercentile(99),
                            latency.getValueAtPercentile(99.9),
                            latency.getValueAtPercentile(99.99),
                            bytesPerCommand,
                            contender.outcome());
        }
    }
}
