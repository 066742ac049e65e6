package dev.bourse.bench.pipeline;

import dev.bourse.bench.process.ChildJvm;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/**
 * Measures processor time for a tick and memory for an instrument in the state group, for 1,000 to 100,000 instruments.
 * Each size has its own JVM with a heap of 1 GiB.
 */
@Command(name = "scale", description = "Memory and time of the state with 1,000 to 100,000 instruments.")
public final class ScaleBench implements Callable<Integer> {
    private static final List<Integer> SIZES = List.of(1_000, 5_000, 20_000, 100_000);
    private static final int FULL_HISTORY = 500;

    /**
     * The measurements of one size.
     *
     * @param instruments number of instruments
     * @param feedNanos processor time for a tick of the feed alone, in nanoseconds
     * @param stateNanos processor time for a tick of feed and state, in nanoseconds
     * @param bytesEach heap for an instrument
     * @param liveBytes heap in use
     */
    record Measured(int instruments, double feedNanos, double stateNanos, double bytesEach, long liveBytes) {
        double nanos() {
            return stateNanos - feedNanos;
        }
    }

    private final PrintStream out = System.out;

    @Option(names = "--seconds", paramLabel = "N", description = "Duration of each measurement.")
    private int seconds = 10;

    @Option(
            names = "--ticks",
            paramLabel = "N",
            description = "Ticks of each instrument before memory is measured, one a minute.")
    private int ticks = 390;

    @Option(names = "--heap", paramLabel = "SIZE", description = "Heap of each JVM.")
    private String heap = "1g";

    @Option(names = "--svg", paramLabel = "FILE", description = "Writes a plot.")
    private @Nullable Path svg;

    @Override
    public Integer call() throws IOException {
        List<Measured> measured = run();
        if (svg != null) {
            Files.writeString(svg, ScalePlot.of(measured));
            out.println("the plot is in " + svg);
        }
        return 0;
    }

    private List<Measured> run() {
        out.printf(
                "%s ticks for each instrument, one a minute of event time, heap %s, then %s s at full speed, one a"
                        + " second of event time, ns are processor time%n",
                ticks, heap, seconds);
        out.printf(
                "%12s %10s %10s %10s %12s %16s %12s%n",
                "instruments", "feed ns", "all ns", "state ns", "ticks/s", "bytes/instrument", "live MB");
        List<Measured> measured = new ArrayList<>();
        for (int instruments : SIZES) {
            String[] feed = process(LastStage.FEED, instruments);
            String[] state = process(LastStage.STATE, instruments);
            Measured one = new Measured(
                    instruments,
                    Double.parseDouble(feed[2]),
                    Double.parseDouble(state[2]),
                    (double) (Long.parseLong(state[0]) - Long.parseLong(feed[0])) / instruments,
                    Long.parseLong(state[0]));
            measured.add(one);
            out.printf(
                    Locale.ROOT,
                    "%,12d %10.0f %10.0f %10.0f %,12.0f %,16.0f %,12d%n",
                    instruments,
                    one.feedNanos(),
                    one.stateNanos(),
                    one.nanos(),
                    Double.parseDouble(state[3]),
                    one.bytesEach(),
                    one.liveBytes() >> 20);
        }
        out.printf(
                Locale.ROOT,
                "every ring full, three years of bars with several ticks each: %,.0f bytes/instrument%n",
                FullHistory.bytesEach(FULL_HISTORY));
        return measured;
    }

    private String[] process(LastStage lastStage, int instruments) {
        try (ChildJvm jvm = ChildJvm.start(heap, StateProcess.class, lastStage, instruments, ticks, seconds)) {
            return jvm.await("scale").split(" ");
        }
    }
}
