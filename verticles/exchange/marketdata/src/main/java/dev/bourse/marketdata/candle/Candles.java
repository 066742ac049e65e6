package dev.bourse.marketdata.candle;

import dev.bourse.exchange.state.Adjustment;
import dev.bourse.market.bar.Period;
import dev.bourse.market.calendar.TradingCalendar;
import dev.bourse.market.candle.Candle;
import dev.bourse.market.candle.Prices;
import dev.bourse.market.snapshot.Snapshot;
import dev.bourse.marketdata.trade.AmendedTrade;
import dev.bourse.marketdata.trade.Trade;
import dev.bourse.marketdata.trade.TradeRing;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The candles of one instrument, in one ring for each period. One thread. */
public final class Candles {
    /** Default number of candles in memory for each period, which covers 16 minutes to 10 years. */
    public static final Map<Period, Integer> CAPACITIES = Map.of(
            Period.SECOND, 960,
            Period.MINUTE, 960,
            Period.FIVE_MINUTES, 576,
            Period.HOUR, 336,
            Period.DAY, 366,
            Period.WEEK, 156,
            Period.MONTH, 120);

    private static final Period[] PERIODS = Period.values();

    private final CandleRing[] rings = new CandleRing[PERIODS.length];
    private long nextEnd = Long.MAX_VALUE;
    private final List<Estimate> estimates = new ArrayList<>(0);

    /**
     * A candle whose prices depended on an amended trade, while neither its other trades nor shorter candles were in
     * memory. The longer candles around it are estimates too, until the history {@linkplain #settle settles} it.
     *
     * @param start in microseconds
     */
    public record Estimate(Period period, long start) {}

    public Candles(Map<Period, Integer> capacities, TradingCalendar calendar) {
        for (Period period : PERIODS) {
            int capacity = capacities.getOrDefault(period, 2);
            rings[period.ordinal()] = new CandleRing(period, capacity, calendar);
        }
    }

    public CandleRing ring(Period period) {
        return rings[period.ordinal()];
    }

    /** Adds a trade. Candles whose periods have ended by then are completed. */
    public void trade(long timeMicros, long price, long quantity) {
        advance(timeMicros);
        for (CandleRing ring : rings) {
            ring.add(timeMicros, price, quantity);
        }
        nextEnd = rings[0].end();
    }

    /** Converts the prices to ticks that are finer by a factor. */
    public void refine(long factor) {
        for (CandleRing ring : rings) {
            ring.refine(factor);
        }
    }

    /** Converts the candles of all periods into new shares. */
    public void split(Adjustment split) {
        for (CandleRing ring : rings) {
            ring.split(split);
        }
    }

    /** Converts only the candles that have not ended by a time. The earlier ones stay in their own shares. */
    public void splitUnfinished(Adjustment split, long timeMicros) {
        for (CandleRing ring : rings) {
            if (ring.isInProgress() && !ring.isDue(timeMicros)) {
                ring.change(0, split::candle);
            }
        }
    }

    /** Applies the amendment of a trade that these candles include. The trade ring must already have applied it. */
    public void amend(AmendedTrade amended, TradeRing trades) {
        for (CandleRing ring : rings) {
            int position = ring.positionOf(amended.tradeTime());
            if (position >= 0) {
                ring.amend(position, amended);
                Candle candle = ring.newest(position);
                Optional<Prices> exact = recompute(ring, candle, trades);
                ring.setPrices(position, exact.orElse(amended.pricesAfter(candle.prices())));
                Estimate estimate = new Estimate(ring.period(), candle.start());
                if (exact.isEmpty()
                        && candle.trades() > 0
                        && candle.prices().dependOn(amended.oldPrice())
                        && !estimates.contains(estimate)) {
                    estimates.add(estimate);
                }
            }
        }
        estimates.removeIf(estimate -> candle(estimate).isEmpty());
    }

    /** The candles that wait for the history, the oldest amendment first. */
    public List<Estimate> estimates() {
        return estimates.stream()
                .filter(estimate -> candle(estimate).isPresent())
                .toList();
    }

    /**
     * Takes the prices of an estimate from the history, and computes the longer candles again.
     *
     * @return false if the history's trades differ, which they do until it has recorded the amendment
     */
    public boolean settle(Estimate estimate, Candle recorded, TradeRing trades) {
        boolean same = candle(estimate)
                .filter(own ->
                        own.trades() == recorded.trades() && own.turnover().equals(recorded.turnover()))
                .isPresent();
        if (!same || !estimates.remove(estimate)) {
            return false;
        }
        for (CandleRing ring : List.of(rings).subList(estimate.period().ordinal(), rings.length)) {
            int position = ring.positionOf(estimate.start());
            if (position >= 0) {
                (ring.period() == estimate.period()
                                ? Optional.of(recorded.prices())
                                : recompute(ring, ring.newest(position), trades))
                        .ifPresent(prices -> ring.setPrices(position, prices));
            }
        }
        return true;
    }

    /** The prices of the newest uncancelled trades, if the ring or the candles of one period cover exactly these. */
    public Optional<Prices> ofNewest(long count, long volume, TradeRing trades) {
        return ofTrades(
                        trades.between(Long.MIN_VALUE, Long.MAX_VALUE, (int) Math.min(count, Integer.MAX_VALUE)),
                        count,
                        volume)
                .or(() -> ofCandles(rings.length, Long.MIN_VALUE, Long.MAX_VALUE, count));
    }

    private Optional<Candle> candle(Estimate estimate) {
        CandleRing ring = ring(estimate.period());
        int position = ring.positionOf(estimate.start());
        return position < 0
                ? Optional.empty()
                : Optional.of(ring.newest(position)).filter(candle -> candle.trades() > 0);
    }

    private Optional<Prices> recompute(CandleRing ring, Candle candle, TradeRing trades) {
        long end = ring.endOf(candle);
        return ofTrades(trades.between(candle.start(), end, Integer.MAX_VALUE), candle.trades(), candle.volume())
                .or(() -> ofCandles(ring.period().ordinal(), candle.start(), end, candle.trades()));
    }

    /**
     * The prices of these trades, if their count and volume match. The volume differs if a split has converted the
     * candles, but not the trades.
     */
    private static Optional<Prices> ofTrades(List<Trade> trades, long count, long volume) {
        return trades.size() == count
                        && trades.stream().mapToLong(Trade::quantity).sum() == volume
                ? trades.stream().map(trade -> Prices.of(trade.price())).reduce(Prices::then)
                : Optional.empty();
    }

    /**
     * Joins the prices of the newest candles in an interval that together have exactly {@code count} trades. Tries the
     * given number of periods, shortest first.
     */
    private Optional<Prices> ofCandles(int periods, long from, long until, long count) {
        for (CandleRing ring : List.of(rings).subList(0, periods)) {
            List<Candle> parts = ring.between(from, until);
            int first = parts.size();
            long found = 0;
            while (first > 0 && found < count) {
                found += parts.get(--first).trades();
            }
            if (found == count && parts.stream().allMatch(part -> ring.endOf(part) <= until)) {
                return parts.subList(first, parts.size()).stream()
                        .map(Candle::prices)
                        .reduce(Prices::then);
            }
        }
        return Optional.empty();
    }

    /** Saves or loads the candles of all periods. */
    public void transfer(Snapshot snapshot) {
        nextEnd = snapshot.number("next end", nextEnd);
        for (CandleRing ring : rings) {
            ring.transfer(snapshot);
        }
        snapshot.values("estimates", List.copyOf(estimates), Estimate.class, estimates::add);
    }

    /** Completes the candles whose periods have ended by the given time. */
    public void advance(long timeMicros) {
        if (timeMicros < nextEnd) {
            return;
        }
        nextEnd = Long.MAX_VALUE;
        for (CandleRing ring : rings) {
            if (ring.isDue(timeMicros)) {
                ring.complete();
            } else if (ring.isInProgress()) {
                nextEnd = Math.min(nextEnd, ring.end());
            }
        }
    }
}
