package dev.bourse.crashtest.verdict;

/**
 * Something that a program has done wrong.
 *
 * @param rule what it has broken. Two runs show the same failure if they break the same rule
 * @param micros when, on the wall clock
 * @param phrase the end of a sentence to the program's author
 */
public record CrashFinding(Kind kind, String rule, long micros, String phrase) {
    /** The kinds, in the order in which they are reported. */
    public enum Kind {
        EXPECTATION("the expectations hold"),
        SENT_TWICE("no order is sent twice"),
        ENDED("the program does not end before its time"),
        HUNG("the program does not hang"),
        FORGOTTEN("no order is forgotten"),
        WRONG_BELIEF("the program believes the truth");

        private final String rule;

        Kind(String rule) {
            this.rule = rule;
        }
    }

    static CrashFinding of(Kind kind, long micros, String phrase) {
        return new CrashFinding(kind, kind.rule, micros, phrase);
    }
}
