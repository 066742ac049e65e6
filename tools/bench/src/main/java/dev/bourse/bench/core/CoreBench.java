package dev.bourse.bench.core;

import dev.bourse.exchange.simulation.SimulatedSession;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * Measures the core with accounts, risk rules, SBE decoding and encoding. It runs in turns with exchange-core and a
 * core that does nothing.
 */
@Command(
        name = "core",
        subcommands = CoreRestartBench.class,
        description = "Compare the core, including accounts and risk checks, with exchange-core and a no-op baseline.")
public final class CoreBench implements Callable<Integer> {
    private static final int INSTRUMENTS = 100;

    enum Measurement {
        SPEED
    }

    @Parameters(arity = "0..1", paramLabel = "speed", description = "Optional. This is the default mode.")
    @Nullable
    Measurement measurement;

    @Option(names = "--runs", paramLabel = "N", description = "Number of measured runs.")
    private int runs = 7;

    @Option(names = "--warmup", paramLabel = "N", description = "Number of warm-up runs.")
    private int warmUps = 3;

    @Option(names = "--commands", paramLabel = "N", description = "Number of commands per run.")
    private int commands = 3_000_000;

    @Option(names = "--accounts", paramLabel = "N", description = "Accounts.")
    private int accounts = 100_000;

    @Option(names = "--open", paramLabel = "N", description = "Number of open orders.")
    private int open = 100_000;

    @Option(names = "--uniform", description = "Spread activity evenly across accounts.")
    private boolean uniform;

    @Option(names = "--moves", description = "Send mostly price changes, as the exchange-core benchmarks do.")
    private boolean moves;

    @Option(names = "--batches", paramLabel = "N", split = ",", description = "Number of commands per batch.")
    private List<Integer> batches = List.of(1, 16, 32, 64);

    @Option(names = "--without-pipeline", description = "Skip exchange-core.")
    private boolean withoutPipeline;

    @Override
    public Integer call() throws IOException {
        CommandStream stream = CommandStreamGenerator.make(
                new SimulatedSession.Settings(1, INSTRUMENTS, accounts, open, !uniform, moves), commands);
        System.out.printf(
                "%,d timed commands over %d instruments, %,d accounts (%s), about %,d open orders%n%s%n",
                stream.count() - stream.timedFrom(),
                INSTRUMENTS,
                accounts,
                uniform ? "uniform" : "as on a venue",
                open,
                stream.mix());
        System.out.printf(
                "outputs for a command: %.2f, accounts that placed an order: %,d%n",
                stream.outputsPerCommand(), stream.placingAccounts());
        List<CoreContender> contenders = new ArrayList<>();
        contenders.add(new NullCore());
        for (int batch : batches) {
            contenders.add(new BourseCore(batch, open));
        }
        if (withoutPipeline) {
            measure(stream, contenders, warmUps, runs);
        } else {
            compare(stream, contenders);
        }
        return 0;
    }

    private void compare(CommandStream stream, List<CoreContender> contenders) throws IOException {
        try (ExchangeCoreProcess peer =
                ExchangeCoreProcess.start(stream, INSTRUMENTS).orElse(null)) {
            if (peer == null) {
                System.out.println("exchange-core is SKIPPED: it needs a JDK 17 in /usr/lib/jvm or JAVA17_HOME");
                measure(stream, contenders, warmUps, runs);
                return;
            }
            contenders.add(peer);
            double[] medians = measure(stream, contenders, warmUps, runs);
            for (int i = 1; i < medians.length - 1; i++) {
                System.out.printf(
                        "%s is %.2f times as fast as exchange-core by the clock%n",
                        contenders.get(i).name(), medians[medians.length - 1] / medians[i]);
            }
        }
    }

    /** Prints the table, and returns the median time of each contender. */
    private static double[] measure(CommandStream stream, List<CoreContender> contenders, int warmUps, int runs) {
        double[][] wall = new double[contenders.size()][runs];
        double[][] processor = new double[contenders.size()][runs];
        double[] bytes = new double[contenders.size()];
        String[] outcomes = new String[contenders.size()];
        double commands = stream.count() - stream.timedFrom();
        for (int run = -warmUps; run < runs; run++) {
            for (int i = 0; i < contenders.size(); i++) {
                CoreContender contender = contenders.get(i);
                CoreContender.Cost cost = contender.run(stream);
                if (run >= 0) {
                    wall[i][run] = cost.nanos() / commands;
                    processor[i][run] = cost.processorNanos() / commands;
                    bytes[i] = cost.bytes();
                    outcomes[i] = contender.outcome();
                }
            }
        }
        System.out.printf(
                "%-24s %8s %8s %8s %8s | %8s | %9s  %s%n",
                "core", "ns/cmd", "min", "max", "M cmd/s", "cpu ns", "bytes/cmd", "outcome");
        for (int i = 0; i < contenders.size(); i++) {
            Arrays.sort(wall[i]);
            Arrays.sort(processor[i]);
            double median = wall[i][runs / 2];
            System.out.printf(
                    "%-24s %8.1f %8.1f %8.1f %8.2f | %8.1f | %9s  %s%n",
                    contenders.get(i).name(),
                    median,
                    wall[i][0],
                    wall[i][runs - 1],
                    1e3 / median,
                    processor[i][runs / 2],
                    Double.isNaN(bytes[i]) ? "" : "%.4f".formatted(bytes[i]),
                    outcomes[i]);
        }
        return Arrays.stream(wall).mapToDouble(sorted -> sorted[runs / 2]).toArray();
    }
}
