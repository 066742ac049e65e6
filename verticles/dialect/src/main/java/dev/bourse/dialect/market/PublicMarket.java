package dev.bourse.dialect.market;

import dev.bourse.exchange.state.Adjustment;
import dev.bourse.exchange.state.ExchangeModel;
import dev.bourse.exchange.state.ExchangeState;
import dev.bourse.market.bar.Period;
import dev.bourse.market.snapshot.Snapshot;
import dev.bourse.marketdata.candle.CandlePast;
import dev.bourse.marketdata.candle.Candles;
import dev.bourse.marketdata.market.MarketLimits;
import dev.bourse.marketdata.market.MarketListener;
import dev.bourse.marketdata.market.MarketModel;
import dev.bourse.marketdata.trade.Trade;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.agrona.DirectBuffer;

/** The market data that the other APIs have, plus the data that only dialects publish. Not thread-safe. */
public final class PublicMarket implements ExchangeModel, MarketListener {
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

    /** By instrument, the candles of only those trades in which the buyer was the taker. */
    private final Map<Integer, Candles> takerBuys = new TreeMap<>();

    private final Map<Integer, List<BookChanges>> watchers = new HashMap<>();

    PublicMarket(CandlePast past) {
        model = new MarketModel(LIMITS.withPast(past), this);
    }

    /** The number of its last output. */
    public long number() {
        return model.number();
    }

    /** The time of that output, in microseconds. */
    public long time() {
        return model.time();
    }

    public SymbolData symbol(int id) {
        return new SymbolData(
                Objects.requireNonNull(model.instrument(id)), Optional.ofNullable(takerBuys.get(id)), model.since());
    }

    /** The instruments that have changed after an output. */
    public Stream<SymbolData> changedAfter(long output) {
        return model.instruments().stream()
                .filter(each -> each.number() > output)
                .map(each -> symbol(each.definition().id()));
    }

    /** Reports the instrument's new orders to the watcher, until the watcher is closed. */
    void watch(int instrument, BookChanges watcher) {
        List<BookChanges> others = watchers.computeIfAbsent(instrument, added -> new ArrayList<>());
        others.removeIf(BookChanges::isClosed);
        others.add(watcher);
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
