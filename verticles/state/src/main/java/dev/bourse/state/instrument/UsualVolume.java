package dev.bourse.state.instrument;

import dev.bourse.market.arithmetic.Ratio;
import dev.bourse.market.message.StateField;
import dev.bourse.market.snapshot.Snapshot;
import java.util.Arrays;

/**
 * The rule of data version 3, which {@link RelativeVolume} replaces. Learns how much an instrument has usually traded
 * by each time of the day, for {@link StateField#SESSION_RELATIVE_VOLUME}. The first session does not count, because
 * its beginning may have been missed. Times are milliseconds since the start of the session. Used by one thread.
 */
final class UsualVolume {

    private static final long HALF_HOUR = 1_800_000;
    private static final int HALF_HOURS = 48;

    /** The average is a plain one over this many sessions, and an exponential one from then on. */
    private static final int SESSIONS = 10;

    /** The volume by the end of each half hour. Those that have ended include this session. */
    private long[] usual = {};

    private long sessions;
    private int halfHour;
    private long newestTime;

    /** The usual volume by the start of this half hour, without this session. */
    private long atStart;

    /** Begins a session, given the volume of the one that ends. */
    void begin(long volume) {
        while (halfHour < usual.length) {
            endHalfHour(volume);
        }
        if (++sessions == 2) {
            usual = new long[HALF_HOURS];
        }
        halfHour = 0;
        newestTime = 0;
        atStart = 0;
    }

    /**
     * Moves on to the time of a trade, given the session's volume before it.
     *
     * @param ofBar the volume of a bar that closes now, which is spread evenly over the time since the tick before
     */
    void advance(long time, long volume, long ofBar) {
        while (time >= (halfHour + 1) * HALF_HOUR && halfHour < usual.length - 1) {
            double passed = (double) ((halfHour + 1) * HALF_HOUR - newestTime) / (time + 1 - newestTime);
            endHalfHour((long) (volume + passed * ofBar));
        }
        newestTime = Math.max(newestTime, time);
    }

    private void endHalfHour(long volume) {
        atStart = usual[halfHour];
        usual[halfHour++] += (volume - atStart) / Math.min(sessions - 1, SESSIONS);
    }

    /** The session's volume against the usual one, in the units of the column. */
    long relative(long volume) {
        if (sessions < 3 || volume == Long.MAX_VALUE) {
            return StateField.ABSENT;
        }
        double passed = Math.min(1, (double) (newestTime + 1 - halfHour * HALF_HOUR) / HALF_HOUR);
        double expected = atStart + passed * (usual[halfHour] - atStart);
        return expected < 1 ? StateField.ABSENT : Math.round(RelativeVolume.WHOLE * volume / expected);
    }

    /** The usual volume of a whole session, or 0. */
    long total() {
        return usual.length == 0 ? 0 : usual[HALF_HOURS - 1];
    }

    /** Multiplies all sizes. If they leave the range of sizes, the usual volume is learnt again. */
    void adjust(Ratio sizes) {
        if (sizes.fits(atStart) && Arrays.stream(usual).allMatch(sizes::fits)) {
            atStart = sizes.times(atStart);
            Arrays.setAll(usual, at -> sizes.times(usual[at]));
        } else {
            usual = new long[0];
            sessions = 1;
            atStart = 0;
        }
    }

    void transfer(Snapshot snapshot) {
        sessions = snapshot.number("sessions", sessions);
        halfHour = snapshot.integer("half hour", halfHour);
        newestTime = snapshot.number("newest time", newestTime);
        atStart = snapshot.number("usual volume at the start", atStart);
        if (snapshot.isLoading() && sessions >= 2) {
            usual = new long[HALF_HOURS];
        }
        Arrays.setAll(usual, at -> snapshot.number("usual volume", usual[at]));
    }
}
