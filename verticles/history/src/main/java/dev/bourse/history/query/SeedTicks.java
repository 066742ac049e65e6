package dev.bourse.history.query;

import dev.bourse.market.bar.Bar;
import dev.bourse.market.bar.RegularHours;
import dev.bourse.market.bar.Split;
import dev.bourse.market.calendar.TradingCalendar;
import dev.bourse.market.instrument.Instrument;
import dev.bourse.market.message.BarPrice;
import dev.bourse.market.message.TickBatchBuilder;
import dev.bourse.market.message.TickFlags;
import dev.bourse.platform.bus.SeedRequest;
import java.math.BigDecimal;
import java.time.Duration;
import java.time.LocalDate;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Converts one instrument's imported bars and splits to the ticks that their files give under the service's calendar.
 * Times are milliseconds since 1970. Used by one thread.
 */
final class SeedTicks {
    private static final long DAY = Duration.ofDays(1).toMillis();
    private static final BigDecimal INVALID = BigDecimal.valueOf(Long.MAX_VALUE);

    private final SeedRequest.Item item;
    private final ArrayDeque<Split> splits;
    private final Dates dates;
    private final TickBatchBuilder ticks;
    private BigDecimal last = BigDecimal.ZERO;
    private long covered;

    /** Finds the trading date of a daily bar, which may have been imported under another calendar. */
    static final class Dates {
        /** This long before a date ends, the UTC date is the same from Hawaii to New Zealand. */
        private static final long MARGIN = Duration.ofHours(10).toMillis() + 1;

        private final TradingCalendar calendar;
        private final RegularHours hours;
        private final Map<Long, RegularHours.Day> byEnd = new HashMap<>();

        Dates(TradingCalendar calendar) {
            this.calendar = calendar;
            this.hours = new RegularHours(calendar);
        }

        RegularHours.Day endingAt(long storedEnd) {
            return byEnd.computeIfAbsent(
                    storedEnd,
                    end -> hours.at(
                            hours.at(end - 1).end() == end
                                    ? end - 1
                                    : calendar.bounds(LocalDate.ofEpochDay((end - MARGIN) / DAY))
                                            .start()
                                            .toEpochMilli()));
        }
    }

    SeedTicks(SeedRequest.Item item, List<Split> splits, Dates dates, TickBatchBuilder ticks) {
        this.item = item;
        this.splits = new ArrayDeque<>(splits);
        this.dates = dates;
        this.ticks = ticks;
    }

    /** Adds the next bar. A daily bar counts once its session has closed, unless intraday bars cover that session. */
    void add(long start, long end, int flags, Bar.@Nullable Prices prices, BigDecimal volume) {
        if ((flags & TickFlags.DAILY_BAR) != 0) {
            RegularHours.Day day = dates.endingAt(end);
            long until = day.end() <= item.before() ? day.end() : day.close();
            if (prices != null && until <= item.before() && covered <= day.open()) {
                bar(until, prices, volume, flags);
            }
        } else if (start >= covered && prices != null) {
            bar(end, prices, volume, flags | dates.hours.flagsOfBar(start, end));
        } else if (start >= covered && covered > 0) {
            tick(end - 1, last, volume, BarPrice.CLOSE.flags() | TickFlags.VOLUME_ONLY);
        }
    }

    /** Adds the splits between the last bar and the live data. */
    void finish() {
        splitsBefore(item.before() + 1);
    }

    private void bar(long end, Bar.Prices prices, BigDecimal volume, int flags) {
        splitsBefore(end);
        for (BarPrice part : BarPrice.inOrder(prices.close().compareTo(prices.open()) >= 0)) {
            last = part.of(prices);
            tick(end - 1, last, part == BarPrice.CLOSE ? volume : BigDecimal.ZERO, part.flags() | flags);
        }
        covered = end;
    }

    private void splitsBefore(long end) {
        while (!splits.isEmpty() && timeOf(splits.element()) < end) {
            Split split = splits.remove();
            if (covered > 0) {
                ticks.add(
                        item.instrument(),
                        0,
                        Math.max(covered, timeOf(split)),
                        split.newShares(),
                        split.oldShares(),
                        TickFlags.SPLIT | TickFlags.SEED,
                        0);
            }
        }
    }

    /** Midnight UTC stands for the start of that trading date. */
    private long timeOf(Split split) {
        long time = split.time() / 1_000;
        return time % DAY == 0 ? dates.endingAt(time + DAY).start() : time;
    }

    private void tick(long time, BigDecimal price, BigDecimal size, int flags) {
        int priceDecimals = Math.max(price.scale(), item.priceDecimals());
        int sizeDecimals = Math.max(size.scale(), item.sizeDecimals());
        int extra = TickFlags.extraDecimals(priceDecimals - item.priceDecimals(), sizeDecimals - item.sizeDecimals());
        long units = units(size, sizeDecimals);
        // A volume that does not fit the instrument's decimals must not cost the bar its close.
        boolean fits = units <= Instrument.MAX_SIZE;
        ticks.add(
                item.instrument(),
                0,
                time,
                units(price, priceDecimals),
                fits ? units : 0,
                flags | extra | TickFlags.SEED | (fits ? 0 : TickFlags.NO_VOLUME),
                0);
    }

    /** A value beyond 64 bits becomes one that the state counts as invalid. */
    private static long units(BigDecimal value, int decimals) {
        BigDecimal units = value.movePointRight(decimals);
        return units.abs().compareTo(INVALID) < 0 ? units.longValue() : Long.MAX_VALUE;
    }
}
