package dev.bourse.bench.simulate;

import java.io.IOException;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code bourse bench simulate}: what a simulation costs beyond the work that it cannot avoid. */
@Command(
        name = "simulate",
        description = "Compare a simulated market with the bare core, and a strategy with a no-op socket.")
public final class SimulateBench implements Callable<Integer> {
    private static final int MAX_MINUTES = 240;

    @Option(
            names = "--minutes",
            paramLabel = "N",
            description = "Minutes of the default market to simulate, starting at the open.")
    private int minutes = 60;

    @Option(names = "--runs", paramLabel = "N", description = "Number of runs per variant. The median is reported.")
    private int runs = 5;

    @Override
    public Integer call() throws IOException {
        if (minutes < 1 || minutes > MAX_MINUTES) {
            throw new IllegalArgumentException("--minutes must be from 1 to " + MAX_MINUTES + ", but is " + minutes);
        }
        if (runs < 1) {
            throw new IllegalArgumentException("--runs must be 1 or more, but is " + runs);
        }
        new CrowdAgainstCore(minutes).print(runs);
        new StrategyAgainstSocket().print(runs);
        return 0;
    }
}
