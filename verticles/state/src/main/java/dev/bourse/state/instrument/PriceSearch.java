package dev.bourse.state.instrument;

import dev.bourse.market.bar.Bar;
import dev.bourse.state.bar.InstrumentBars;
import java.math.BigDecimal;
import java.util.Comparator;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Searches the past prices of an instrument. Valid until its next tick. Times are milliseconds since 1970. */
public final class PriceSearch {
    private final TickRing trades;
    private final InstrumentBars bars;
    private final int decimals;
    private final int listedDecimals;

    /** A price with its time. If only a bar still has the price, the time is the start of that bar. */
    public record Found(long time, BigDecimal price) {}

    PriceSearch(TickRing trades, InstrumentBars bars, int decimals, int listedDecimals) {
        this.trades = trades;
        this.bars = bars;
        this.decimals = decimals;
        this.listedDecimals = listedDecimals;
    }

    /** The time of the last price, -1 if there is none. */
    public long newestTime() {
        return trades.newestTime();
    }

    /** The last price. */
    public Optional<Found> last() {
        return trades.size() == 0 ? Optional.empty() : Optional.of(trade(trades.next() - 1));
    }

    /**
     * The first price at a level or beyond it. The last price always counts, unless it is more than a millisecond older
     * than {@code start}.
     *
     * @param start earlier prices do not count
     * @param from prices before this time have been searched already
     */
    public Optional<Found> first(BigDecimal level, boolean rises, long start, long from) {
        Predicate<BigDecimal> reaches = price -> rises ? price.compareTo(level) >= 0 : price.compareTo(level) <= 0;
        Optional<Found> trade = Optional.empty();
        for (int at = trades.next() - 1; at != trades.first() - 1 && trades.time(at) >= from; at--) {
            if (reaches.test(BigDecimal.valueOf(trades.price(at), decimals))) {
                trade = Optional.of(trade(at));
            }
        }
        Optional<Bar> bar = bars.since(start, from).stream()
                .filter(each -> extreme(each, rises).filter(reaches).isPresent())
                .min(Comparator.comparingLong(Bar::end));
        if (bar.isPresent()
                && trade.map(Found::time).orElse(Long.MAX_VALUE) >= bar.get().end() / 1_000) {
            return extreme(bar.get(), rises).map(price -> found(bar.get().start() / 1_000, price));
        }
        return Stream.concat(trade.stream(), last().stream())
                .filter(found -> found.time() >= start - 1 && reaches.test(found.price()))
                .findFirst();
    }

    private static Optional<BigDecimal> extreme(Bar bar, boolean rises) {
        return bar.prices().map(prices -> rises ? prices.high() : prices.low());
    }

    private Found trade(int position) {
        return found(trades.time(position), BigDecimal.valueOf(trades.price(position), decimals));
    }

    /** Strips trailing zeros, because a split adds decimals to all prices and most do not need them. */
    private Found found(long time, BigDecimal price) {
        return new Found(
                time,
                price.setScale(
                        Math.max(listedDecimals, price.stripTrailingZeros().scale())));
    }
}
