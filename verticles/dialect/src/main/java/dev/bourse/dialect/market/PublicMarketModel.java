package dev.bourse.dialect.market;

import dev.bourse.exchange.state.Adjustment;
import dev.bourse.exchange.state.ExchangeModel;
import dev.bourse.exchange.state.ExchangeState;
import dev.bourse.market.bar.Period;
import dev.bourse.market.snapshot.Snapshot;
import dev.bourse.marketdata.candle.CandleBackfill;
import dev.bourse.marketdata.candle.Candles;
import dev.bourse.marketdata.market.MarketLimits;
import dev.bourse.marketdata.market.MarketListener;
import dev.bourse.marketdata.market.MarketModel;
import dev.bourse.marketdata.trade.Trade;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.agrona.DirectBuffer;

/** Builds the market data that the other APIs have, plus the data that only dialects publish. Not thread-safe. */
final class PublicMarketModel implements ExchangeModel, MarketListener {
    /** There are enough minute candles for a 24-hour ticker. Weeks and months are built from daily candles. */
    private static final MarketLimits LIMITS = new MarketLimits(
            Map.of(
                    Period.SECOND,
                    1_000,
                    Period.MINUTE,
                    1_442,
                    Period.FIVE_MINUTES,
                    1_000,
                    Period.HOUR,
                    1_000,
                    Period.DAY,
                    1_000),
            MarketLimits.DEFAULTS.trades(),
            1,
            1,
            MarketLimits.DEFAULTS.calendar());

    private final MarketModel model;
    private final PublicMarket market;

    /** By instrument, the candles of only those trades in which the buyer was the taker. */
    private final Map<Integer, Candles> takerBuys = new TreeMap<>();

    private final Map<Integer, List<BookChanges>> watchers = new HashMap<>();

    PublicMarketModel(CandleBackfill past) {
        model = new MarketModel(LIMITS.withPast(past), this);
        market = new PublicMarket(model, takerBuys, watchers);
    }

    /** What a dialect may read. It is the same object for as long as the model lives. */
    PublicMarket market() {
        return market;
    }

    @Override
    public void onOutput(DirectBuffer buffer, int offset, int length) {
        model.onOutput(buffer, offset, length);
    }

    @Override
    public long since() {
        return model.since();
    }

    @Override
    public void seed(ExchangeState exchangeState) {
        model.seed(exchangeState);
    }

    @Override
    public void transfer(Snapshot snapshot) {
        model.transfer(snapshot);
        snapshot.objects("taker buys", takerBuys, int.class, id -> newCandles(), candles -> candles.transfer(snapshot));
    }

    @Override
    public void orderAdded(
            long number, long time, int instrumentId, long orderId, boolean buy, long price, long displayed) {
        watchers.getOrDefault(instrumentId, List.of()).forEach(watcher -> watcher.added(buy, price));
    }

    @Override
    public void orderExecuted(
            long number,
            long time,
            int instrumentId,
            long orderId,
            long matchId,
            long price,
            long quantity,
            Trade.Aggressor aggressor) {
        if (aggressor == Trade.Aggressor.BUY) {
            takerBuys.computeIfAbsent(instrumentId, added -> newCandles()).trade(time, price, quantity);
        }
    }

    @Override
    public void ticksRefined(long number, long time, int instrumentId, int tickDivisor, int factor) {
        Optional.ofNullable(takerBuys.get(instrumentId)).ifPresent(candles -> candles.refine(factor));
        watchers.getOrDefault(instrumentId, List.of()).forEach(watcher -> watcher.refine(factor));
    }

    @Override
    public void adjusted(long number, long time, int instrumentId, Adjustment adjustment) {
        if (adjustment.isSplit()) {
            Optional.ofNullable(takerBuys.get(instrumentId)).ifPresent(candles -> candles.split(adjustment));
        }
    }

    private static Candles newCandles() {
        return new Candles(LIMITS.candles(), LIMITS.calendar());
    }
}
