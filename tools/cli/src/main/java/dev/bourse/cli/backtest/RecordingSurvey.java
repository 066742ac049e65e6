package dev.bourse.cli.backtest;

import dev.bourse.backtest.RecordedInstrument;
import dev.bourse.files.Recording;
import dev.bourse.files.layout.FileTick;
import dev.bourse.files.record.FeedReport;
import dev.bourse.files.record.RecordVerdict;
import dev.bourse.market.bar.BarRecord;
import dev.bourse.market.calendar.TradingCalendar;
import dev.bourse.market.instrument.Instrument;
import dev.bourse.market.message.BarPrice;
import dev.bourse.market.message.TickFlags;
import java.io.IOException;
import java.math.BigDecimal;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Reads a recording once before any backtest. It finds the range of each instrument's prices, and what looks wrong in
 * the data.
 */
final class RecordingSurvey {
    /** A split of 3 for 2 is the smallest usual one. */
    private static final double JUMP = 1.45;
    /** Longer than the holidays of any large exchange. */
    private static final long GAP = Duration.ofDays(14).toMillis();

    private static final int MAX_EXAMPLES = 5;

    private final Recording recording;
    private final TradingCalendar calendar;
    private final List<@Nullable Seen> byId = new ArrayList<>();
    private final Map<Anomaly, Found> anomalies = new EnumMap<>(Anomaly.class);
    private long end;
    private boolean plainBars = true;

    private enum Anomaly {
        JUMP("Price jumps by a factor of 1.45 or more, which suggest a missing split or a bad price"),
        ZERO("Trades and quotes at a price of 0, which produce no fills"),
        CROSSED("Crossed quotes (bid above ask), which produce no fills"),
        NEGATIVE("Instruments with negative prices, for which margin and fees use prices shifted up by twice"
                + " the magnitude of the lowest price"),
        GAP("Gaps of more than 14 days"),
        ENDED("Instruments whose data ends more than 14 days early, settled at their last price"),
        EMPTY_BAR("Bars with a volume of 0, which produce no fills"),
        NO_VOLUME("Instruments without volume data, whose orders are filled regardless of size");

        private final String text;

        Anomaly(String text) {
            this.text = text;
        }
    }

    private static final class Found {
        private final List<String> examples = new ArrayList<>();
        private long count;
        private boolean more;
    }

    private static final class Seen {
        private final Instrument instrument;
        private final long firstTime;
        private long firstPrice;
        private long lowest = Long.MAX_VALUE;
        private long highest = Long.MIN_VALUE;
        private double last;
        private long lastTime;
        private long barLength;
        private long lastClose = -1;
        private boolean hasTrades;
        private boolean hasSizes;
        private boolean hasVolume;
        private boolean hasSplits;
        private long emptyBars;
        private long firstEmptyBar;
        private long zeros;
        private long firstZero;
        private long bid;
        private long ask;
        private long crossed;
        private long firstCrossed;

        Seen(Instrument instrument, long time) {
            this.instrument = instrument;
            this.firstTime = time;
            this.lastTime = time;
        }

        /** The longest time without a price that is still usual. */
        long longestGap() {
            return Math.max(GAP, 3 * barLength);
        }
    }

    private RecordingSurvey(Recording recording, TradingCalendar calendar) {
        this.recording = recording;
        this.calendar = calendar;
    }

    /** @param calendar gives the dates in the warnings */
    static RecordingSurvey of(Recording recording, TradingCalendar calendar) throws IOException {
        RecordingSurvey survey = new RecordingSurvey(recording, calendar);
        recording.replayWithOpenings(survey::add);
        survey.all().forEach(survey::conclude);
        return survey;
    }

    /** The instruments that have ticks, by symbol. */
    List<RecordedInstrument> instruments() {
        return all().stream()
                .map(seen -> new RecordedInstrument(
                        seen.instrument,
                        seen.firstTime,
                        seen.lastTime + seen.longestGap(),
                        seen.firstPrice,
                        seen.lowest,
                        seen.highest,
                        seen.hasVolume,
                        seen.hasSplits,
                        recording.dividends(seen.instrument)))
                .toList();
    }

    /** Whether there are only bars, and no two of one instrument close together. */
    boolean hasOnlyPlainBars() {
        return plainBars;
    }

    /** A sentence for each kind of doubtful data. */
    List<String> warnings() {
        List<String> warnings = new ArrayList<>();
        FeedReport report = recording.report();
        report.notTicks().forEach((verdict, count) -> {
            if (verdict == RecordVerdict.NO_PRICE) {
                warnings.add("Rows skipped because their prices are zero or empty: " + count + ".");
            } else if (verdict == RecordVerdict.REPEATED) {
                warnings.add("Duplicate rows, counted once: " + count + ".");
            }
        });
        report.rejected()
                .forEach((verdict, count) -> warnings.add(rejected(verdict) + ": " + count + ". See rejects.csv."));
        anomalies.forEach((anomaly, found) -> warnings.add(anomaly.text + ": " + found.count + " ("
                + String.join("; ", found.examples) + (found.more ? "; ...)." : ").")));
        return warnings;
    }

    private static String rejected(RecordVerdict verdict) {
        return switch (verdict) {
            case PRICE_RANGE -> "Rows rejected for impossible prices, such as a close above the high";
            case DUPLICATE -> "Rows rejected because another row has the same timestamp but different values";
            default -> "Rows rejected as " + verdict.label();
        };
    }

    private List<Seen> all() {
        return byId.stream()
                .filter(Objects::nonNull)
                .sorted(Comparator.comparing(seen -> seen.instrument.symbol()))
                .toList();
    }

    private void add(FileTick tick) {
        if (!tick.isMarketEvent()) {
            return;
        }
        while (byId.size() <= tick.instrument) {
            byId.add(null);
        }
        Seen seen = byId.get(tick.instrument);
        if (seen == null) {
            seen = new Seen(recording.universe().byId(tick.instrument).orElseThrow(), tick.millis());
            byId.set(tick.instrument, seen);
        }
        end = tick.millis();
        int flags = tick.flags;
        plainBars &= (TickFlags.opensBar(flags) || tick.bar != null) && end > seen.lastClose;
        seen.lastClose = TickFlags.closesBar(flags) ? end : seen.lastClose;
        if (TickFlags.isQuote(flags)) {
            addQuote(seen, tick);
        }
        if (TickFlags.kind(flags) == TickFlags.SPLIT) {
            seen.hasSplits = true;
            seen.last *= (double) tick.size / (double) tick.price;
        } else if (TickFlags.opensBar(flags)) {
            seen.barLength = Math.max(seen.barLength, tick.barEnd() - end);
            seen.hasVolume |= tick.size > 0;
            if (tick.size == 0 && TickFlags.countsVolume(flags) && seen.emptyBars++ == 0) {
                seen.firstEmptyBar = tick.barEnd() - 1;
            }
        } else {
            addPrices(seen, tick);
        }
    }

    private void addPrices(Seen seen, FileTick tick) {
        int flags = tick.flags;
        if (tick.bar != null) {
            BarRecord bar = tick.scaledBar();
            BarPrice.inOrder(bar.close() >= bar.open()).forEach(part -> addPrice(seen, tick, part.of(bar)));
        } else if (TickFlags.isQuote(flags) ? (flags & TickFlags.EMPTY) == 0 : isPrice(flags)) {
            addPrice(seen, tick, tick.price);
        }
    }

    private void addQuote(Seen seen, FileTick tick) {
        if (TickFlags.kind(tick.flags) == TickFlags.BID) {
            seen.bid = tick.price;
        } else {
            seen.ask = tick.price;
        }
        if ((tick.flags & TickFlags.ASK_FOLLOWS) == 0 && seen.bid != 0 && seen.ask != 0 && seen.bid > seen.ask) {
            seen.firstCrossed = seen.crossed++ == 0 ? end : seen.firstCrossed;
        }
    }

    private static boolean isPrice(int flags) {
        return TickFlags.isTrade(flags) && TickFlags.setsLast(flags);
    }

    private void addPrice(Seen seen, FileTick tick, long units) {
        boolean trade = TickFlags.isTrade(tick.flags);
        if (units == 0) {
            seen.firstZero = seen.zeros++ == 0 ? end : seen.firstZero;
            return;
        }
        seen.firstPrice = seen.firstPrice == 0 ? units : seen.firstPrice;
        seen.lowest = Math.min(seen.lowest, units);
        seen.highest = Math.max(seen.highest, units);
        seen.hasSizes |= tick.size > 0;
        seen.hasVolume |= trade && tick.size > 0;
        seen.hasTrades |= trade;
        if (end - seen.lastTime > seen.longestGap()) {
            note(Anomaly.GAP, 1, () -> seen.instrument.symbol() + " from " + date(seen.lastTime) + " to " + date(end));
        }
        seen.lastTime = end;
        if (trade || (!seen.hasTrades && TickFlags.kind(tick.flags) == TickFlags.BID)) {
            double price = (double) units;
            if (seen.last > 0 && price > 0 && (price >= JUMP * seen.last || seen.last >= JUMP * price)) {
                note(
                        Anomaly.JUMP,
                        1,
                        () -> seen.instrument.symbol() + " on " + date(end) + " from "
                                + price(seen, Math.round(seen.last)) + " to " + price(seen, units));
            }
            seen.last = price;
        }
    }

    private void conclude(Seen seen) {
        String symbol = seen.instrument.symbol();
        if (seen.lowest > 0 && seen.zeros > 0) {
            note(Anomaly.ZERO, seen.zeros, () -> symbol + " first on " + date(seen.firstZero));
        }
        if (seen.crossed > 0) {
            note(Anomaly.CROSSED, seen.crossed, () -> symbol + " first on " + date(seen.firstCrossed));
        }
        if (seen.lowest < 0) {
            note(Anomaly.NEGATIVE, 1, () -> symbol + " down to " + price(seen, seen.lowest));
        }
        if (seen.hasVolume && seen.emptyBars > 0) {
            note(Anomaly.EMPTY_BAR, seen.emptyBars, () -> symbol + " first on " + date(seen.firstEmptyBar));
        }
        if (!seen.hasSizes && seen.firstPrice != 0) {
            note(Anomaly.NO_VOLUME, 1, () -> symbol);
        }
        if (end - seen.lastTime > seen.longestGap()) {
            note(Anomaly.ENDED, 1, () -> symbol + " on " + date(seen.lastTime));
        }
    }

    private void note(Anomaly anomaly, long count, Supplier<String> example) {
        Found found = anomalies.computeIfAbsent(anomaly, first -> new Found());
        found.count += count;
        found.more = found.examples.size() == MAX_EXAMPLES;
        if (!found.more) {
            found.examples.add(example.get());
        }
    }

    private LocalDate date(long time) {
        return calendar.dateOf(Instant.ofEpochMilli(time));
    }

    private static String price(Seen seen, long units) {
        return BigDecimal.valueOf(units, seen.instrument.priceDecimals())
                .stripTrailingZeros()
                .toPlainString();
    }
}
