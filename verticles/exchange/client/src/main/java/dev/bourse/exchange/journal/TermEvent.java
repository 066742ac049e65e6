package dev.bourse.exchange.journal;

import dev.bourse.exchange.session.SequencedExchange;

/**
 * The first event of a leader's term. The application sets one of its fields, of which Aeron ignores the low 16 bits.
 * The low 9 bits carry the timeline, and the next 7 the leader's version.
 */
public final class TermEvent {
    private static final int TIMELINE_BITS = 9;

    private TermEvent() {}

    /** Returns what a leader writes into that field. */
    public static int field(int timeline, int version) {
        return (version << TIMELINE_BITS) | timeline;
    }

    /** Returns the leader's version in that field. */
    public static int version(int appVersion) {
        return (appVersion & 0xFFFF) >>> TIMELINE_BITS;
    }

    /** Applies the event to an exchange. */
    public static void apply(SequencedExchange exchange, int appVersion, long random, long timestampMicros) {
        exchange.beginTerm(appVersion & ((1 << TIMELINE_BITS) - 1), version(appVersion), random, timestampMicros);
    }
}
