package dev.bourse.web.market;

import dev.bourse.market.calendar.TradingCalendar;
import dev.bourse.market.calendar.Transition;
import dev.bourse.market.message.StateDecimals;
import java.time.Instant;
import java.time.LocalDate;
import java.util.Arrays;
import java.util.List;
import java.util.OptionalLong;

/**
 * Decides whether the feed is delayed, from the gaps between its recent updates and the trading calendar. Arrival times
 * are monotonic, and all other times are milliseconds since 1970. Used by one thread.
 */
public final class FeedCadence {
    /** The time of something that has not happened yet. */
    static final long NEVER = Long.MIN_VALUE / 2;

    /** Ticks within this time count as one update. */
    private static final long UPDATE_MILLIS = 1_000;

    /** The cadence is the third-longest recent gap, so one or two outages do not change it. */
    private static final int RANK = 3;

    private static final int GAPS = 180;
    private static final long INITIAL_CADENCE_MILLIS = 60_000;
    private static final long JITTER_MILLIS = 3_500;

    /** A gap counts as at most this multiple of the tolerance. */
    private static final int MAX_GROWTH = 4;

    /** Outside the regular session, the market counts as closed after this time without ticks. */
    private static final long EXTENDED_MILLIS = 900_000;

    private final long[] gaps = new long[GAPS];
    private int nextGap;
    private long tolerance;
    private long arrival = NEVER;
    private long updateStart = NEVER;
    private long lastTick = NEVER;
    private long dayStart;
    private long checkedSecond = NEVER;
    private long lastClosed = NEVER;
    private Session scheduled = Session.REGULAR;
    private long silence;
    private long sessionSilence;
    private int barMinutes;

    /** A part of the trading day. */
    public enum Session {
        PRE_MARKET,
        REGULAR,
        AFTER_HOURS,
        CLOSED
    }

    FeedCadence() {
        for (int gap = 0; gap < RANK; gap++) {
            addGap(INITIAL_CADENCE_MILLIS);
        }
    }

    /** Records when the latest live tick arrived, and the latest event time of all states. */
    void ticked(long arrivalMillis, long eventTime) {
        arrival = arrivalMillis;
        if (Math.abs(eventTime - lastTick) > UPDATE_MILLIS) {
            checkedSecond = NEVER;
        }
        lastTick = eventTime;
        if (arrival - updateStart >= UPDATE_MILLIS) {
            // Nights and the sparse extended hours say nothing about the regular session.
            if (scheduled == Session.REGULAR && updateStart > lastClosed) {
                addGap(Math.min(arrival - updateStart, MAX_GROWTH * tolerance));
            }
            updateStart = arrival;
        }
    }

    private void addGap(long millis) {
        gaps[nextGap] = millis;
        nextGap = (nextGap + 1) % GAPS;
        long[] sorted = gaps.clone();
        Arrays.sort(sorted);
        tolerance = sorted[GAPS - RANK] * 3 / 2 + JITTER_MILLIS;
    }

    /** Advances the clocks. Returns whether it read the calendar, as it does once a second and after a time jump. */
    boolean refresh(TradingCalendar calendar, long nowMillis, long timeOfDay) {
        boolean isDue = checkedSecond != timeOfDay / 1_000;
        if (isDue) {
            checkedSecond = timeOfDay / 1_000;
            scheduled = scheduled(calendar, Instant.ofEpochMilli(timeOfDay));
            dayStart = lastTick == NEVER ? 0 : tradingDateStart(calendar, lastTick);
        }
        if (scheduled != Session.REGULAR) {
            lastClosed = nowMillis;
        }
        // After a restart, only the restored states tell when the feed last ticked.
        silence = arrival == NEVER ? timeOfDay - lastTick : nowMillis - arrival;
        sessionSilence = Math.min(silence, nowMillis - lastClosed);
        return isDue;
    }

    /** The start of the latest date up to a time on which the market opens, within a month. */
    static long tradingDateStart(TradingCalendar calendar, long time) {
        LocalDate date = calendar.dateOf(Instant.ofEpochMilli(time));
        for (int back = 0; back < 31 && !calendar.day(date).isOpen(); back++) {
            date = date.minusDays(1);
        }
        return calendar.bounds(date).start().toEpochMilli();
    }

    void setBarMinutes(int minutes) {
        barMinutes = minutes;
    }

    /** The feed's period: the shortest {@link StateDecimals#barMinutes} of the latest date. */
    public int barMinutes() {
        return barMinutes;
    }

    private static Session scheduled(TradingCalendar calendar, Instant time) {
        List<Transition> phases = calendar.day(calendar.dateOf(time)).transitions();
        Session session = phases.isEmpty() ? Session.CLOSED : Session.PRE_MARKET;
        for (Transition phase : phases) {
            if (!phase.time().isAfter(time)) {
                session = switch (phase.phase()) {
                    case PRE_OPEN, OPENING_AUCTION -> session == Session.PRE_MARKET ? session : Session.CLOSED;
                    case CONTINUOUS, CLOSING_AUCTION -> Session.REGULAR;
                    case CLOSED -> Session.AFTER_HOURS;
                };
            }
        }
        return session;
    }

    /** Whether an update is overdue. That is only possible in the regular session, and for intraday data. */
    public boolean isDelayed() {
        return barMinutes < StateDecimals.DAILY && sessionSilence > Math.max(tolerance, barMinutes * 90_000L);
    }

    public Session session() {
        return scheduled != Session.REGULAR && silence > EXTENDED_MILLIS ? Session.CLOSED : scheduled;
    }

    /** The start of the latest tick's trading date, or 0. Older states still have the figures of an earlier day. */
    public long dayStart() {
        return dayStart;
    }

    /** The event time of the latest tick. */
    public OptionalLong lastTick() {
        return lastTick == NEVER ? OptionalLong.empty() : OptionalLong.of(lastTick);
    }
}
