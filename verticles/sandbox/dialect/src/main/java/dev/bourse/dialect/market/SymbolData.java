package dev.bourse.dialect.market;

import dev.bourse.exchange.book.MarketBook;
import dev.bourse.gateway.model.Step;
import dev.bourse.market.bar.Period;
import dev.bourse.marketdata.candle.Candles;
import dev.bourse.marketdata.market.BookSnapshot;
import dev.bourse.marketdata.market.InstrumentMarket;
import dev.bourse.marketdata.trade.Trade;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/** The book, trades and candles of an instrument, in ticks and lots. Valid until the market changes. */
public final class SymbolData {
    private final InstrumentMarket market;
    private final Optional<Candles> takerBuys;
    private final Step tick;
    private final Step lot;
    private final long firstTradeId;

    /** A price of a book in ticks, and the lots that are shown there. */
    public record Level(long price, long quantity) {}

    /**
     * @param unread the number of outputs that the model has never seen. Trade ids start above it, so that no id is
     *     used twice
     */
    SymbolData(InstrumentMarket market, Optional<Candles> takerBuys, long unread) {
        this.market = market;
        this.takerBuys = takerBuys;
        tick = new Step(market.definition().tickSize());
        lot = new Step(market.definition().lotSize());
        firstTradeId = unread + 1;
    }

    public String symbol() {
        return market.definition().symbol();
    }

    public Step tick() {
        return tick;
    }

    public Step lot() {
        return lot;
    }

    /** The number of the last output that has changed it, which is the same on all gateways. */
    public long number() {
        return market.number();
    }

    /** The best levels of a side, best first. */
    public List<Level> levels(boolean buy, int limit) {
        MarketBook book = market.book();
        return IntStream.range(0, Math.min(limit, book.levelCount(buy)))
                .mapToObj(position -> new Level(book.price(buy, position), book.displayed(buy, position)))
                .toList();
    }

    /**
     * The id of the oldest stored trade. Clients find gaps by these ids, so they count the trades of one symbol, unlike
     * the ids of matches.
     */
    public long oldestTradeId() {
        return firstTradeId + market.trades().oldest();
    }

    /** The id that the next trade will get. */
    public long nextTradeId() {
        return firstTradeId + market.trades().count();
    }

    /** The trade with an id from {@link #oldestTradeId} to before {@link #nextTradeId}. */
    public Trade trade(long id) {
        return market.trades().get(id - firstTradeId);
    }

    /** Whether an operator has cancelled a stored trade. */
    public boolean isCancelled(long tradeId) {
        return !market.trades().stands(tradeId - firstTradeId);
    }

    public Optional<Trade> lastTrade() {
        return market.trades().between(Long.MIN_VALUE, Long.MAX_VALUE, 1).stream()
                .findFirst();
    }

    /** The stored candles of a second, a minute, five minutes, an hour or a day. */
    public CandleSums candles(Period period) {
        return new CandleSums(market.candles().ring(period), nextTradeId() - 1);
    }

    /** The candles for a window of up to 24 hours that ends now. */
    public CandleSums candlesOfWindow(Duration length) {
        boolean overwritten = market.candles().ring(Period.MINUTE).hasOverwritten();
        return new CandleSums(market.candlesOfWindow(length), overwritten, nextTradeId() - 1);
    }

    /** The candles of only those trades in which the buyer was the taker. Empty if there were none. */
    public Optional<CandleSums> takerBuys(Period period) {
        return takerBuys.map(candles -> new CandleSums(candles.ring(period), 0));
    }

    /** The value of the summed trades, in the quote asset. */
    public BigDecimal value(CandleSums.Sum sum) {
        return new BigDecimal(sum.turnover()).multiply(tick.size()).multiply(lot.size());
    }

    BookSnapshot book() {
        return BookSnapshot.of(market.book(), Integer.MAX_VALUE, market.number(), market.time());
    }
}
