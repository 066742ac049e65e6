package dev.bourse.cli.analyse;

import java.io.PrintWriter;
import java.time.Duration;
import java.util.Locale;
import java.util.function.LongSupplier;

/** Prints a line every few seconds, so that a long run shows that it is alive. A short run prints nothing. */
final class Progress {
    private static final long INTERVAL_NANOS = Duration.ofSeconds(5).toNanos();

    private final PrintWriter out;
    private final LongSupplier nanos;
    private long printed;

    Progress(PrintWriter out, LongSupplier nanos) {
        this.out = out;
        this.nanos = nanos;
        this.printed = nanos.getAsLong();
    }

    /** See {@link dev.bourse.files.ReadListener#progress}. */
    void show(String step, long ticks, long total) {
        long now = nanos.getAsLong();
        if (now - printed >= INTERVAL_NANOS) {
            printed = now;
            String share = total == 0 ? "" : ", " + 100 * ticks / total + " %";
            out.printf(Locale.ROOT, "progress  %,d ticks %s%s%n", ticks, step, share);
            out.flush();
        }
    }
}
