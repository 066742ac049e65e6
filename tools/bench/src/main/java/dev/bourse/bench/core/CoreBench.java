package dev.bourse.bench.core;

import dev.bourse.exchange.journal.JournalException;
import dev.bourse.exchange.simulation.SimulatedSession;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * Measures the core with accounts, risk rules, SBE decoding and encoding. It runs in turns with a core that does
 * nothing.
 *
 * <p>{@code CoreBench [speed] [--runs N] [--warmup N] [--commands N] [--accounts N] [--open N] [--uniform] [--moves]
 * [--batches N,N,...]}, or {@code CoreBench restart [--commands N] [--open N]}.
 */
public final class CoreBench {
    private static final int INSTRUMENTS = 100;

    private CoreBench() {}

    /** Runs the measurements and prints them. */
    public static void main(String[] arguments) throws IOException, JournalException {
        List<String> options = Arrays.asList(arguments);
        if (options.contains("restart")) {
            CoreRestartBench.measure(number(options, "--commands", 10_000_000), number(options, "--open", 1_000_000));
            return;
        }
        int accounts = number(options, "--accounts", 100_000);
        int open = number(options, "--open", 100_000);
        boolean venue = !options.contains("--uniform");
        CommandStream stream = CommandStreamGenerator.make(
                new SimulatedSession.Settings(1, INSTRUMENTS, accounts, open, venue, options.contains("--moves")),
                number(options, "--commands", 3_000_000));
        System.out.printf(
                "%,d timed commands over %d instruments, %,d accounts (%s), about %,d open orders%n%s%n",
                stream.count() - stream.timedFrom(),
                INSTRUMENTS,
                accounts,
                venue ? "as on a venue" : "uniform",
                open,
                stream.mix());
        System.out.printf(
                "outputs for a command: %.2f, accounts that placed an order: %,d%n",
                stream.outputsPerCommand(), stream.placingAccounts());
        List<CoreContender> contenders = new ArrayList<>();
        contenders.add(new NullCore());
        for (String batch : text(options, "--batches", "1,16,32,64").split(",", -1)) {
            contenders.add(new BourseCore(Integer.parseInt(batch), open));
        }
        measure(stream, contenders, number(options, "--warmup", 3), number(options, "--runs", 7));
    }

    private static void measure(CommandStream stream, List<CoreContender> contenders, int warmUps, int runs) {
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
                    "%-24s %8.1f %8.1f %8.1f %8.2f | %8.1f | %9.4f  %s%n",
                    contenders.get(i).name(),
                    median,
                    wall[i][0],
                    wall[i][runs - 1],
                    1e3 / median,
                    processor[i][runs / 2],
                    bytes[i],
                    outcomes[i]);
        }
    }

    private static int number(List<String> options, String option, int fallback) {
        int at = options.indexOf(option);
        return at < 0 ? fallback : Integer.parseInt(options.get(at + 1));
    }

    private static String text(List<String> options, String option, String fallback) {
        int at = options.indexOf(option);
        return at < 0 ? fallback : options.get(at + 1);
    }
}
