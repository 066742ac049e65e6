package dev.bourse.crashtest.verdict;

import dev.bourse.sandbox.fault.TranscriptEntry.Requested;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * What the timestamps of a program's signatures say about its clock, in a run in which that clock is not the machine's.
 * A busy machine can only make a timestamp older, so one from the future is proof.
 *
 * @param shifted whether a timestamp cannot have come from the machine's clock
 */
public record ClockEvidence(Optional<Signed> first, Optional<Signed> last, boolean shifted) {
    /** Before the first signature. */
    public static final ClockEvidence NONE = new ClockEvidence(Optional.empty(), Optional.empty(), false);

    /** How far a clock at the normal speed is set ahead for this. Venues tolerate a second, so no program suffers. */
    public static final Duration LEAD = Duration.ofMillis(800);

    private static final long LONG_AGO_MILLIS = TimeUnit.MINUTES.toMillis(10);
    private static final long MIN_SPAN_MILLIS = 2_000;

    /** A timestamp, and when it has arrived on the wall clock. */
    public record Signed(long millis, long wallMillis) {}

    /** How a run went, as far as libfaketime could be to blame. */
    public enum Trouble {
        NONE,
        /** An endless program has sent nothing in the second half of its time. */
        SILENT,
        /** It has not connected, has hung, or has ended with an error. */
        BROKEN;

        /** The trouble of a run without faults. */
        public static Trouble of(TrialResult run, RunRules rules) {
            Evidence evidence = run.evidence();
            if (!evidence.connected()
                    || run.findings().stream()
                            .map(CrashFinding::kind)
                            .anyMatch(kind -> kind == CrashFinding.Kind.ENDED || kind == CrashFinding.Kind.HUNG)) {
                return BROKEN;
            }
            long began = evidence.entries(Requested.class)
                    .mapToLong(Requested::micros)
                    .min()
                    .orElse(0);
            boolean silent =
                    evidence.last(Requested.class) - began < TimeUnit.MICROSECONDS.convert(rules.duration()) / 2;
            // At the normal speed, the program's timers are the machine's.
            return silent && rules.isFast() && run.baseline().is(Lifetime.ENDLESS) ? SILENT : NONE;
        }
    }

    /** The evidence with a further signature. */
    public ClockEvidence with(Signed signed) {
        long ahead = signed.millis() - signed.wallMillis();
        return new ClockEvidence(
                first.or(() -> Optional.of(signed)),
                Optional.of(signed),
                shifted || ahead > LEAD.toMillis() / 2 || ahead < -LONG_AGO_MILLIS);
    }

    /** Whether all signatures arrived in one short burst, whose delay may have hidden the {@link #LEAD}. */
    public boolean isInconclusive() {
        return !shifted && first.isPresent() && spanMillis() < MIN_SPAN_MILLIS;
    }

    private long spanMillis() {
        return last.orElseThrow().wallMillis() - first.orElseThrow().wallMillis();
    }

    /** Why the program cannot be taken to follow a clock with this speed, empty if it can. */
    public Optional<String> objection(double speed) {
        if (first.isEmpty() || last.isEmpty()) {
            return Optional.of("the bot sent no signed request, so its clock could not be verified");
        }
        long span = spanMillis();
        // A program that has asked the server for the time once is shifted too, but not faster.
        boolean slow = speed > 1
                && span >= MIN_SPAN_MILLIS
                && last.get().millis() - first.get().millis() < span * (1 + speed) / 2;
        return shifted && !slow
                ? Optional.empty()
                : Optional.of("the bot's timestamps do not follow the clock set by libfaketime");
    }
}
