package dev.bourse.state.instrument;

import dev.bourse.market.arithmetic.Ratio;
import dev.bourse.market.bar.RegularHours.Day;
import dev.bourse.market.message.StateField;
import dev.bourse.market.message.TickFlags;
import dev.bourse.market.snapshot.Snapshot;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Compares the regular session's volume with the same time of day in earlier sessions, for
 * {@link StateField#RELATIVE_VOLUME} and {@link StateField#SESSION_RELATIVE_VOLUME}. docs/reference/columns.md has the
 * definitions. Volumes are exact, and every machine computes the same ratios. Used by one thread.
 */
final class RelativeVolume {
    /** 100 % in the units of a percentage column. */
    static final double WHOLE = 1e6;

    private static final long MINUTE = 60_000;
    private static final int WINDOW_MINUTES = 5;
    private static final int SESSIONS = 10;

    /** Longer sessions have no rush at the open or the close, and only half as many of them are kept. */
    private static final int DAYTIME_MINUTES = 12 * 60;

    /** Without earlier sessions, the window is compared with at least this many earlier minutes. */
    private static final int BASELINE_MINUTES = 2;

    /** An instrument that has traded in this many minutes in a row does not fall silent by chance. */
    private static final int ACTIVE_MINUTES = 10;
    /** Longer than a closing auction, during which nothing trades. */
    private static final int OUTAGE_MINUTES = 30;

    /** Oldest first. */
    private final List<CumulativeVolume> earlier = new ArrayList<>();

    private CumulativeVolume today = new CumulativeVolume();
    private Day day = Day.NONE;

    /** The time of the first trade since the last daily bar, which tells whether the feed has seen today's open. */
    private long observedSince = Long.MAX_VALUE;

    private boolean oneTradePerMinute = true;
    private boolean minuteIsComplete;

    // These follow from the fields above, and change once a minute.
    private boolean stale = true;
    private double usualOfSession;
    private double usualOfWindow;
    private long beforeWindow;
    private long completedOfSession;
    private long completedOfWindow;

    /** Begins a date. The session that ends becomes part of the baseline, unless it is incomplete or shortened. */
    void begin(Day next) {
        boolean complete = !today.hasMinutes() || observedSince < day.open() + WINDOW_MINUTES * MINUTE;
        if (day.isFull() && complete && !wasCutOff()) {
            remember(today);
        }
        day = next;
        today = new CumulativeVolume();
        oneTradePerMinute = true;
        stale = true;
    }

    /** Whether steady trading ended long before the close, because of an outage or a halt. */
    private boolean wasCutOff() {
        int latest = today.latest();
        return today.hasMinutes()
                && latest < day.minutes() - OUTAGE_MINUTES
                && IntStream.range(latest - ACTIVE_MINUTES, latest)
                        .allMatch(minute -> today.through(minute + 1) > today.through(minute));
    }

    /** Adds a session to the baseline. */
    void remember(CumulativeVolume session) {
        if (session.total() > 0 && session.total() != CumulativeVolume.UNKNOWN) {
            earlier.add(session);
            if (earlier.size() > (day.minutes() > DAYTIME_MINUTES ? SESSIONS / 2 : SESSIONS)) {
                earlier.removeFirst();
            }
        }
    }

    /** Adds a regular-session trade, or the close of a bar. */
    void add(long time, long size, int flags) {
        if ((flags & TickFlags.DAILY_BAR) != 0) {
            today = CumulativeVolume.ofTotal(size);
            observedSince = Long.MAX_VALUE;
            stale = true;
            return;
        }
        int minute = minuteOf(TickFlags.closesBar(flags) ? Math.min(time, day.close() - 1) : time);
        int passed = minute - today.latest();
        long remaining = size;
        observedSince = Math.min(observedSince, time);
        if ((flags & TickFlags.LONG_BAR) != 0) {
            // The bar's start is not known. One that ends in the first hour is taken to include the open.
            observedSince = minute < 60 ? Math.min(observedSince, day.open()) : observedSince;
            for (int left = passed; left > 1; left--) {
                today.add(minute - left + 1, remaining / left);
                remaining -= remaining / left;
            }
        }
        today.add(minute, remaining);
        stale |= passed != 0;
        oneTradePerMinute &= passed != 0;
        minuteIsComplete = oneTradePerMinute || (TickFlags.closesBar(flags) && (time + 1) % MINUTE == 0);
    }

    /** Notes an extended-hours trade, which shows how far the day has advanced. */
    void observe(long time) {
        observedSince = Math.min(observedSince, time);
        if (time >= day.close() && today.hasMinutes() && today.latest() < day.minutes()) {
            today.add(day.minutes(), 0);
            minuteIsComplete = false;
            stale = true;
        }
    }

    /** Removes a regular-session trade. */
    void cancel(long time, long size) {
        today.add(minuteOf(time), -size);
        stale = true;
    }

    /** Closing prints after the bell share one extra minute. */
    private int minuteOf(long time) {
        return Math.clamp((time - day.open()) / MINUTE, 0, day.minutes());
    }

    /** Writes both columns into a record. */
    void write(long[] record, int at) {
        if (stale) {
            refresh();
        }
        long ofSession = percent(today.total(), usualOfSession);
        long ofWindow = percent(today.total() - beforeWindow, usualOfWindow);
        if (!minuteIsComplete) {
            // A forming minute can only gain volume, so it may raise a ratio, but not lower it.
            ofSession = Math.max(ofSession, completedOfSession);
            ofWindow = Math.max(ofWindow, completedOfWindow);
        }
        record[at + StateField.SESSION_RELATIVE_VOLUME.ordinal()] = ofSession;
        record[at + StateField.RELATIVE_VOLUME.ordinal()] =
                today.latest() < day.minutes() ? ofWindow : StateField.ABSENT;
    }

    private void refresh() {
        stale = false;
        if (today.hasMinutes()) {
            int previous = today.latest() - 1;
            compareAt(previous);
            completedOfSession = percent(today.through(previous), usualOfSession);
            completedOfWindow = percent(today.through(previous) - beforeWindow, usualOfWindow);
            compareAt(today.latest());
        } else {
            usualOfSession = today.total() > 0 ? meanTotal() : 0;
            usualOfWindow = 0;
            completedOfSession = StateField.ABSENT;
            completedOfWindow = StateField.ABSENT;
        }
    }

    private void compareAt(int minute) {
        int start = minute - WINDOW_MINUTES;
        usualOfSession = usualThrough(minute);
        if (earlier.isEmpty()) {
            // The first minute is left out, because it is partial or has the opening auction.
            int first = today.first();
            start = Math.max(start, first + BASELINE_MINUTES);
            usualOfWindow = (double) (today.through(start) - today.through(first)) * (minute - start) / (start - first);
        } else {
            usualOfWindow = usualOfSession - usualThrough(start);
        }
        beforeWindow = today.through(start);
    }

    private double usualThrough(int minute) {
        double sum = 0;
        int sessions = 0;
        for (int index = 0; index < earlier.size(); index++) {
            if (earlier.get(index).hasMinutes()) {
                sum += (double) earlier.get(index).through(minute);
                sessions++;
            }
        }
        return sessions > 0 ? sum / sessions : meanTotal() * typicalShare(minute);
    }

    private double meanTotal() {
        double sum = 0;
        for (int index = 0; index < earlier.size(); index++) {
            sum += (double) earlier.get(index).total();
        }
        return sum / Math.max(1, earlier.size());
    }

    /**
     * The share of a daily volume that has typically traded by the end of a minute, from the U-shaped intraday curve.
     */
    private double typicalShare(int minute) {
        double elapsed = Math.clamp((minute + 1.0) / Math.max(1, day.minutes()), 0, 1);
        return day.minutes() > DAYTIME_MINUTES ? elapsed : elapsed / 2 + StrictMath.asin(Math.sqrt(elapsed)) / Math.PI;
    }

    private long percent(long volume, double usual) {
        return usual > 0 && today.total() != CumulativeVolume.UNKNOWN
                ? Math.round(WHOLE * volume / usual)
                : StateField.ABSENT;
    }

    /** Multiplies all sizes. */
    void adjust(Ratio sizes) {
        today.adjust(sizes);
        earlier.forEach(session -> session.adjust(sizes));
        earlier.removeIf(session -> session.total() == CumulativeVolume.UNKNOWN);
        stale = true;
    }

    void transfer(Snapshot snapshot, Day current) {
        day = current;
        observedSince = snapshot.number("observed since", observedSince);
        oneTradePerMinute = snapshot.flag("whether each minute had one trade", oneTradePerMinute);
        minuteIsComplete = snapshot.flag("whether the minute is complete", minuteIsComplete);
        today.transfer(snapshot);
        int sessions = snapshot.integer("earlier sessions", earlier.size(), 0, SESSIONS);
        while (earlier.size() < sessions) {
            earlier.add(new CumulativeVolume());
        }
        earlier.forEach(session -> session.transfer(snapshot));
    }
}
