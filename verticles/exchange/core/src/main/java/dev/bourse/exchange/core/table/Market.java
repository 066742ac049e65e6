package dev.bourse.exchange.core.table;

import dev.bourse.exchange.matching.Phase;
import dev.bourse.market.snapshot.Snapshot;

/** A market, whose instruments open and close together. Not thread-safe. */
public final class Market {
    /** Means that no transition was scheduled yet. */
    public static final long NEVER = Long.MIN_VALUE;

    public final int id;
    public final Schedule schedule = new Schedule();
    /** The name of the market's calendar. */
    public String calendar = "";
    /** Identifies the calendar, or 0 before the first one. */
    public long calendarId;
    /** The time of the last transition that was ever scheduled. New transitions must be later. */
    public long plannedUntil = NEVER;

    public Phase phase = Phase.CLOSED;
    /** The trading date in days since 1970, or 0 before the first one. */
    public int date;
    /** Whether an instrument was in another phase than CLOSED since the last day ended. */
    public boolean opened;

    Market(int id) {
        this.id = id;
    }

    /** Returns the trading date that the market currently follows, which is that of the next transition. */
    public int today() {
        return schedule.size() == 0 ? date : schedule.date(0);
    }

    /** Returns whether the market follows a calendar, and is closed now. */
    public boolean isClosedByCalendar() {
        return phase == Phase.CLOSED && schedule.size() > 0;
    }

    void transfer(Snapshot snapshot) {
        calendarId = snapshot.number("calendar id", calendarId);
        calendar = snapshot.text("calendar", calendar);
        plannedUntil = snapshot.number("planned until", plannedUntil);
        phase = Phase.of(snapshot.integer("phase of a market", phase.code(), 0, Phase.CLOSED.code()));
        date = snapshot.integer("date", date);
        opened = snapshot.flag("opened", opened);
        schedule.transfer(snapshot);
    }
}
