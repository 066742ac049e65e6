package dev.bourse.dialect.market;

import dev.bourse.marketdata.candle.Candles;
import dev.bourse.marketdata.market.InstrumentMarket;
import dev.bourse.marketdata.market.MarketModel;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/** The books, trades and candles of all instruments, for reading. Use it on the market's thread. */
public final class PublicMarket {
    private final MarketModel model;
    private final Map<Integer, Candles> takerBuys;
    private final Map<Integer, List<BookChanges>> watchers;
    private final Map<Integer, StockHistory> stocks;

    /** An instrument that is quoted in {@link StockHistory#CURRENCY}. Valid until the market changes. */
    public record StockData(SymbolData data, StockHistory history) {}

    PublicMarket(
            MarketModel model,
            Map<Integer, Candles> takerBuys,
            Map<Integer, List<BookChanges>> watchers,
            Map<Integer, StockHistory> stocks) {
        this.stocks = stocks;
        this.model = model;
        this.takerBuys = takerBuys;
        this.watchers = watchers;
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

    /** The stock with a current or former symbol. */
    public Optional<StockData> stock(String symbol) {
        return model.instrument(symbol).flatMap(this::stock);
    }

    /** The stocks that have changed after an output. */
    public Stream<StockData> stocksChangedAfter(long output) {
        return model.instruments().stream()
                .filter(each -> each.number() > output)
                .flatMap(each -> stock(each).stream());
    }

    private Optional<StockData> stock(InstrumentMarket instrument) {
        int id = instrument.definition().id();
        return Optional.ofNullable(stocks.get(id)).map(history -> new StockData(symbol(id), history));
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
}
