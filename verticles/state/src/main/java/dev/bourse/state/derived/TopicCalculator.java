package dev.bourse.state.derived;

import dev.bourse.market.bar.BarSize;
import dev.bourse.market.calendar.TradingCalendar;
import dev.bourse.market.instrument.Instrument;
import dev.bourse.market.instrument.SymbolPattern;
import dev.bourse.market.message.StateField;
import dev.bourse.market.message.TickFlags;
import dev.bourse.state.bar.MarketCalendar;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BiConsumer;

/**
 * Calculates the derived topics from the closes of all partitions. A topic has a value for each interval in which one
 * of its instruments has a close. A new calculator continues from the partitions' current position. Used by one thread.
 */
public final class TopicCalculator {
    private static final int MAX_DECIMALS = 8;
    private static final BigDecimal MAX_VALUE = BigDecimal.valueOf(Instrument.MAX_PRICE, MAX_DECIMALS);

    private final MarketCalendar.Intervals sessions;
    private final BiConsumer<String, String> undefined;
    private long used = Long.MIN_VALUE;

    /**
     * A value of a topic, as a tick of its instrument without a size.
     *
     * @param time last millisecond of the interval, since 1970
     */
    public record DerivedTick(String symbol, long time, long price, int flags) {}

    /** @param undefined gets the symbol of a topic and the reason, for each interval in which it has no value */
    public TopicCalculator(TradingCalendar calendar, BiConsumer<String, String> undefined) {
        this.sessions = new MarketCalendar(calendar).of(BarSize.DAY);
        this.undefined = undefined;
    }

    /** All intervals that end up to this time are calculated. */
    public long used() {
        return used;
    }

    /** Calculates all intervals up to a watermark, from partitions that belong to this thread. */
    public List<DerivedTick> calculateUntil(long watermark, DerivedTopics topics, List<ClosingPrices> partitions) {
        List<DerivedTick> ticks = new ArrayList<>();
        while (used < watermark) {
            ticks.addAll(calculate(
                    topics,
                    partitions.stream()
                            .map(closes -> closes.after(used, watermark))
                            .toList()));
        }
        return ticks;
    }

    /** Calculates the intervals that all pages cover, one page of each partition. The ticks are in time order. */
    public List<DerivedTick> calculate(DerivedTopics topics, Collection<ClosingPrices.Page> pages) {
        long since = pages.stream().mapToLong(ClosingPrices.Page::since).reduce(used, Math::max);
        long until = pages.stream().mapToLong(ClosingPrices.Page::until).min().orElse(since);
        used = Math.max(since, until);
        NavigableMap<Long, List<Close>> byEnd = new TreeMap<>();
        pages.stream()
                .flatMap(page -> page.closes().stream())
                .forEach(close -> byEnd.computeIfAbsent(close.end(), end -> new ArrayList<>())
                        .add(close));
        Map<String, Close> closes = new HashMap<>();
        List<DerivedTick> ticks = new ArrayList<>();
        byEnd.headMap(until, true).forEach((end, ended) -> {
            ended.forEach(close -> closes.put(close.symbol(), close));
            if (end > since) {
                topics.forEach((symbol, formula) ->
                        new Evaluation(closes, end).tick(symbol, formula).ifPresent(ticks::add));
            }
        });
        return ticks;
    }

    /** One topic at the end of one interval. Notes whether the formula reads a close of this interval. */
    private final class Evaluation implements Formula.Prices {
        private final Map<String, Close> closes;
        private final long end;
        private boolean changed;
        private String reason = "a divisor is 0, or a function has no instruments in this session";

        Evaluation(Map<String, Close> closes, long end) {
            this.closes = closes;
            this.end = end;
        }

        /** Evaluates a topic, and stores its value as a close so that later topics can use it. */
        Optional<DerivedTick> tick(String symbol, Formula formula) {
            Optional<BigDecimal> value = formula.value(this);
            if (value.isEmpty() || value.get().abs().compareTo(MAX_VALUE) > 0) {
                closes.remove(symbol);
                undefined.accept(
                        symbol, value.isEmpty() ? reason : "its magnitude exceeds " + MAX_VALUE.toBigInteger());
                return Optional.empty();
            }
            BigDecimal rounded = value.get().setScale(MAX_DECIMALS, RoundingMode.HALF_EVEN);
            int decimals = Math.max(
                    DerivedTopics.DECIMALS, rounded.stripTrailingZeros().scale());
            long price = rounded.movePointRight(decimals).longValueExact();
            closes.put(symbol, new Close(symbol, changed ? end : Long.MIN_VALUE, price, StateField.ABSENT, decimals));
            int flags = TickFlags.extraDecimals(decimals - DerivedTopics.DECIMALS, 0);
            return changed ? Optional.of(new DerivedTick(symbol, end - 1, price, flags)) : Optional.empty();
        }

        @Override
        public Optional<Close> of(String symbol) {
            Close close = closes.get(symbol);
            if (close == null) {
                reason = "'" + symbol + "' has no price";
                return Optional.empty();
            }
            changed |= close.end() == end;
            return Optional.of(close);
        }

        @Override
        public List<Close> inSession(List<SymbolPattern> members) {
            long start = sessions.start(end - 1);
            List<Close> found = new ArrayList<>();
            for (Close close : closes.values()) {
                if (close.end() > start && isMember(close.symbol(), members)) {
                    changed |= close.end() == end;
                    found.add(close);
                }
            }
            return found;
        }

        private static boolean isMember(String symbol, List<SymbolPattern> members) {
            return !Instrument.isDerived(symbol) && members.stream().anyMatch(member -> member.matches(symbol));
        }
    }
}
