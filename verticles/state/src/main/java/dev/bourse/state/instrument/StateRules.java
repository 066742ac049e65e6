package dev.bourse.state.instrument;

import dev.bourse.market.calendar.TradingCalendar;
import dev.bourse.market.message.StateLayout;
import dev.bourse.market.snapshot.Snapshot;
import dev.bourse.market.snapshot.SnapshotException;
import dev.bourse.state.bar.BarRules;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Defines how states are computed. The same rules and the same ticks give the same state.
 *
 * @param ticks number of newest ticks that an instrument keeps, 2 to 65,536
 * @param lookbacks see {@link StateLayout}, each below {@code ticks}
 * @param latenessMillis how much older than its instrument's newest tick a tick may be, 0 to 3,600,000
 * @param shortTicks period of the shorter exponential average, 1 to 1,000,000 ticks
 * @param longTicks period of the longer exponential average, above {@code shortTicks}
 * @param windowBuckets buckets of each sliding window, 6 to 600 and a divisor of 60,000. The resolution of a window is
 *     its length divided by this number.
 * @param calendar defines the start of days, weeks and months. A session is a day.
 * @param bars the bars and indicators of each instrument
 */
public record StateRules(
        int ticks,
        List<Integer> lookbacks,
        long latenessMillis,
        int shortTicks,
        int longTicks,
        int windowBuckets,
        TradingCalendar calendar,
        BarRules bars) {

    /** The defaults: 256 ticks, lookback 20, 5 s of lateness, averages of 12 and 26 ticks, 60 buckets, days in UTC. */
    public static final StateRules DEFAULT = new StateRules(
            256, List.of(20), 5_000, 12, 26, 60, TradingCalendar.of(TradingCalendar.CONTINUOUS), BarRules.DEFAULT);

    private static final Pattern FINGERPRINT = Pattern.compile("windowBuckets=(\\d+), calendar=(.*), bars=(.*)]$");

    /** @throws IllegalArgumentException with every invalid value and what is allowed */
    public StateRules {
        lookbacks = List.copyOf(lookbacks);
        List<String> faults = new ArrayList<>();
        check(faults, "ticks", ticks, 2, 65_536);
        check(faults, "lateness", latenessMillis, 0, 3_600_000);
        check(faults, "exponential.short", shortTicks, 1, 1_000_000);
        check(faults, "exponential.long", longTicks, shortTicks + 1L, 1_000_001);
        check(faults, "window.buckets", windowBuckets, 6, 600);
        if (windowBuckets > 0 && 60_000 % windowBuckets != 0) {
            faults.add("window.buckets must be a divisor of 60000, but is '" + windowBuckets + "'");
        }
        try {
            new StateLayout(lookbacks);
        } catch (IllegalArgumentException invalid) {
            faults.add(invalid.getMessage());
        }
        for (int lookback : lookbacks) {
            if (lookback >= ticks) {
                faults.add("a lookback must be less than the " + ticks + " ticks kept, but is " + lookback);
            }
        }
        if (!faults.isEmpty()) {
            throw new IllegalArgumentException(String.join("; ", faults));
        }
    }

    /** The columns of states under these rules. */
    public StateLayout layout() {
        return new StateLayout(lookbacks, bars.indicators());
    }

    /** These rules with other bars and indicators. */
    public StateRules with(BarRules others) {
        return new StateRules(ticks, lookbacks, latenessMillis, shortTicks, longTicks, windowBuckets, calendar, others);
    }

    /**
     * Saves a string that identifies the rules, or checks the saved one. States survive a change of settings, holidays
     * or trading hours, but not a change of the dates' boundaries.
     *
     * @return the bars that the saved states have
     * @throws IllegalArgumentException if the saved states cannot continue under these rules
     */
    public BarRules transferFingerprint(Snapshot snapshot) {
        String name = "the fingerprint of the rules";
        String expected = toString();
        String found = snapshot.value(name, expected);
        if (found.equals(expected)) {
            return bars;
        }
        Matcher saved = FINGERPRINT.matcher(found);
        if (!saved.find() || Integer.parseInt(saved.group(1)) != windowBuckets || !hasSameDates(saved.group(2))) {
            throw new SnapshotException(name + " is " + found + ", it must be " + expected);
        }
        return BarRules.parse(saved.group(3));
    }

    private boolean hasSameDates(String definition) {
        TradingCalendar other = TradingCalendar.parse("of the checkpoint", definition.replace("; ", "\n"));
        return other.zone().equals(calendar.zone())
                && other.bounds(LocalDate.EPOCH).equals(calendar.bounds(LocalDate.EPOCH));
    }

    private static void check(List<String> faults, String field, long value, long min, long max) {
        if (value < min || value > max) {
            faults.add(field + " must be from " + min + " to " + max + ", but is '" + value + "'");
        }
    }
}
