package dev.bourse.dialect.market;

import dev.bourse.exchange.book.InstrumentDefinition;
import dev.bourse.exchange.state.Adjustment;
import dev.bourse.exchange.state.ExchangeModel;
import dev.bourse.exchange.state.ExchangeState;
import dev.bourse.market.bar.Period;
import dev.bourse.market.calendar.TradingCalendar;
import dev.bourse.market.snapshot.Snapshot;
import dev.bourse.marketdata.candle.CandleBackfill;
import dev.bourse.marketdata.candle.Candles;
import dev.bourse.marketdata.market.MarketLimits;
import dev.bourse.marketdata.market.MarketListener;
import dev.bourse.marketdata.market.MarketModel;
import dev.bourse.marketdata.market.TradingPhase;
import dev.bourse.marketdata.trade.AmendedTrade;
import dev.bourse.marketdata.trade.Trade;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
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

    private final Map<Integer, StockHistory> stocks = new TreeMap<>();
    private final TradingCalendar calendar;
    private final CandleBackfill past;

    /** @param calendar that of the candles of stocks. All other days end at midnight UTC */
    PublicMarketModel(TradingCalendar calendar, CandleBackfill past) {
        this.calendar = calendar;
        this.past = past;
        model = new MarketModel(LIMITS.withPast(past), this);
        market = new PublicMarket(model, takerBuys, watchers, stocks);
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
        model.instruments().forEach(each -> list(each.definition()));
        stocks.values().forEach(StockHistory::phaseChanged);
    }

    @Override
    public void transfer(Snapshot snapshot) {
        model.transfer(snapshot);
        snapshot.objects("taker buys", takerBuys, int.class, id -> newCandles(), candles -> candles.transfer(snapshot));
        snapshot.objects("stocks", stocks, int.class, this::newStock, stock -> stock.transfer(snapshot));
    }

    @Override
    public void instrumentAdded(long number, long time, InstrumentDefinition definition) {
        list(definition);
    }

    @Override
    public void phaseChanged(long number, long time, int instrumentId, TradingPhase phase, boolean byPriceBand) {
        ifStock(instrumentId, StockHistory::phaseChanged);
    }

    @Override
    public void orderChanged(long number, long time, int instrumentId, long orderId, long displayed) {
        ifStock(instrumentId, StockHistory::quote);
    }

    @Override
    public void orderDeleted(long number, long time, int instrumentId, long orderId) {
        ifStock(instrumentId, StockHistory::quote);
    }

    @Override
    public void orderAuctioned(
            long number,
            long time,
            int instrumentId,
            long orderId,
            long matchId,
            long price,
            long quantity,
            boolean counts) {
        if (counts) {
            ifStock(instrumentId, stock -> stock.trade(time, price, quantity));
        }
    }

    @Override
    public void tradeAmended(int instrumentId, AmendedTrade amended) {
        ifStock(instrumentId, stock -> stock.amend(amended, model.completeSince()));
    }

    @Override
    public void orderAdded(
            long number, long time, int instrumentId, long orderId, boolean buy, long price, long displayed) {
        watchers.getOrDefault(instrumentId, List.of()).forEach(watcher -> watcher.added(buy, price));
        ifStock(instrumentId, StockHistory::quote);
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
        ifStock(instrumentId, stock -> stock.trade(time, price, quantity));
        ifStock(instrumentId, StockHistory::quote);
    }

    @Override
    public void ticksRefined(long number, long time, int instrumentId, int tickDivisor, int factor) {
        Optional.ofNullable(takerBuys.get(instrumentId)).ifPresent(candles -> candles.refine(factor));
        watchers.getOrDefault(instrumentId, List.of()).forEach(watcher -> watcher.refine(factor));
        ifStock(instrumentId, stock -> stock.refine(factor));
    }

    @Override
    public void adjusted(long number, long time, int instrumentId, Adjustment adjustment) {
        if (adjustment.isSplit()) {
            Optional.ofNullable(takerBuys.get(instrumentId)).ifPresent(candles -> candles.split(adjustment));
            ifStock(instrumentId, stock -> stock.split(adjustment));
        }
    }

    private void list(InstrumentDefinition definition) {
        if (definition.quote().symbol().equals(StockHistory.CURRENCY)) {
            stocks.put(definition.id(), newStock(definition.id()));
        }
    }

    private StockHistory newStock(int id) {
        return new StockHistory(Objects.requireNonNull(model.instrument(id)), calendar, past);
    }

    private void ifStock(int id, Consumer<StockHistory> change) {
        StockHistory stock = stocks.get(id);
        if (stock != null) {
            change.accept(stock);
        }
    }

    private static Candles newCandles() {
        return new Candles(LIMITS.candles(), LIMITS.calendar());
    }
}
