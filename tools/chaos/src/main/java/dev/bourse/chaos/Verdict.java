package dev.bourse.chaos;

import java.util.Optional;
import java.util.stream.Stream;

/**
 * How a scenario has ended.
 *
 * @param reason one line, empty for an exact result
 */
record Verdict(Kind kind, String reason) {
    static final Verdict EXACT = new Verdict(Kind.EXACT, "");

    private static final String PREFIX = "verdict ";
    private static final int MAX_REASON = 200;

    enum Kind {
        EXACT("exact"),
        SKIPPED("SKIPPED"),
        WRONG("WRONG"),
        STALLED("STALLED"),
        NONE("NO VERDICT");

        private final String label;

        Kind(String label) {
            this.label = label;
        }

        boolean isFailure() {
            return this != EXACT && this != SKIPPED;
        }

        String label() {
            return label;
        }
    }

    /** Ends a scenario early. Any other exception means that its result is wrong. */
    static final class Abort extends RuntimeException {
        private static final long serialVersionUID = 1L;

        private final Kind kind;

        Abort(Kind kind, String reason) {
            super(reason);
            this.kind = kind;
        }

        Verdict verdict() {
            return new Verdict(kind, String.valueOf(getMessage()));
        }
    }

    Verdict {
        reason = reason.lines().findFirst().orElse("");
        reason = reason.length() > MAX_REASON ? reason.substring(0, MAX_REASON) + "..." : reason;
    }

    /** Reads a {@link #line}. Empty for any other text. */
    static Optional<Verdict> parse(String line) {
        return Stream.of(Kind.values())
                .filter(kind -> line.startsWith(PREFIX + kind + ": "))
                .map(kind -> new Verdict(kind, line.substring(line.indexOf(": ") + 2)))
                .findFirst();
    }

    /** The line by which the process of a scenario reports this. */
    String line() {
        return PREFIX + kind + ": " + reason;
    }
}
