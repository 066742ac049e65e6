package dev.bourse.dialect.market;

import dev.bourse.exchange.book.MarketBook;
import dev.bourse.exchange.state.Adjustment;
import dev.bourse.market.bar.Period;
import dev.bourse.market.calendar.TradingCalendar;
import dev.bourse.market.candle.Candle;
import dev.bourse.market.snapshot.Snapshot;
import dev.bourse.marketdata.candle.CandleBackfill;
import dev.bourse.marketdata.candle.CandleRing;
import dev.bourse.marketdata.candle.Candles;
import dev.bourse.marketdata.market.InstrumentMarket;
import dev.bourse.marketdata.market.TradingPhase;
import dev.bourse.marketdata.trade.AmendedTrade;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.SequencedCollection;

/**
 * What the API of a stock broker tells about an instrument, beyond its book and its trades: candles of the market's
 * calendar in the shares of their time, and the recent quotes and halts. Prices are in ticks, quantities in lots, and
 * times in microseconds. Use it on the market's thread.
 */
public final class StockHistory {
    /** Only instruments that are quoted in this asset have a history, so that a market of coins pays nothing for it. */
    public static final String CURRENCY = "USD";

    /** In sessions of 390 minutes: a week, a month, half a year and six years. */
    private static final Map<Period, Integer> CANDLES =
            Map.of(Period.MINUTE, 2_000, Period.FIVE_MINUTES, 1_800, Period.HOUR, 1_000, Period.DAY, 1_500);

    private static final int MAX_QUOTES = 2_000;
    private static final int MAX_PAUSES = 64;

    private final InstrumentMarket market;
    private final CandleBackfill past;
    private final Candles candles;
    private final Deque<BestPrices> quotes = new ArrayDeque<>();
    private final Deque<StatusChange> statuses = new ArrayDeque<>();

    /**
     * The best levels in continuous trading. An empty side has the price 0.
     *
     * @param number of the output that has caused it
     */
    public record BestPrices(long number, long time, long bid, long bidSize, long ask, long askSize) {}

    /** The beginning, a stage or the end of an interruption of trading. */
    public record StatusChange(long number, long time, Status status) {}

    /** Why trading is interrupted, or that it no longer is. */
    public enum Status {
        HALTED,
        VOLATILITY_AUCTION,
        REOPENING_AUCTION,
        RESUMED
    }

    StockHistory(InstrumentMarket market, TradingCalendar calendar, CandleBackfill past) {
        this.market = market;
        candles = new Candles(CANDLES, calendar);
        this.past = past;
    }

    /** The candles of a minute, five minutes, an hour or a day that start in a span, oldest first. */
    public List<Candle> candles(Period period, long from, long until) {
        CandleRing ring = candles.ring(period);
        long pastEnd =
                ring.size() == 0 ? market.time() : ring.newest(ring.size() - 1).start();
        // One more for a day that is shorter because the clock is changed.
        long count = (pastEnd - from) / (period.seconds() * 1_000_000L) + 1;
        return ring.between(from, until, () -> invented(period, count));
    }

    /** The same without an invented past. */
    public List<Candle> realCandles(Period period, long from, long until) {
        return candles.ring(period).between(from, until);
    }

    /** Up to {@code count} of the newest candles that start before a time, oldest first. */
    public List<Candle> newestCandles(Period period, long until, int count) {
        CandleRing ring = candles.ring(period);
        long from = ring.size() > count + 1 ? ring.newest(count).start() : Long.MIN_VALUE;
        List<Candle> found = ring.between(from, until);
        found = found.size() < count ? ring.between(Long.MIN_VALUE, until, () -> invented(period, count)) : found;
        return found.subList(Math.max(0, found.size() - count), found.size());
    }

    /** The time before which candles of a period are no longer stored. */
    public long storedSince(Period period) {
        CandleRing ring = candles.ring(period);
        return ring.hasOverwritten() ? ring.newest(ring.size() - 1).start() : Long.MIN_VALUE;
    }

    /** The recent quotes, oldest first, with one for each time at most. */
    public SequencedCollection<BestPrices> quotes() {
        return Collections.unmodifiableSequencedCollection(quotes);
    }

    /** The recent changes of the status, oldest first. */
    public SequencedCollection<StatusChange> statuses() {
        return Collections.unmodifiableSequencedCollection(statuses);
    }

    /** The recent cancellations and corrections of trades, oldest first. */
    public List<AmendedTrade> amendments() {
        return market.trades().amendmentsAfter(0);
    }

    void trade(long time, long price, long quantity) {
        candles.trade(time, price, quantity);
    }

    void amend(AmendedTrade amended, long completeSince) {
        if (amended.tradeTime() > completeSince) {
            candles.amend(amended, market.trades());
        }
    }

    /** Notes the best levels. An order that sweeps the book leaves one quote, and not one for each fill. */
    void quote() {
        if (market.phase() != TradingPhase.CONTINUOUS) {
            return;
        }
        MarketBook book = market.book();
        long bid = book.levelCount(true) == 0 ? 0 : book.price(true, 0);
        long ask = book.levelCount(false) == 0 ? 0 : book.price(false, 0);
        long bidSize = bid == 0 ? 0 : book.displayed(true, 0);
        long askSize = ask == 0 ? 0 : book.displayed(false, 0);
        BestPrices last = quotes.peekLast();
        if (last == null
                ? bid != 0 || ask != 0
                : last.bid != bid || last.ask != ask || last.bidSize != bidSize || last.askSize != askSize) {
            if (last != null && last.time == market.time()) {
                quotes.removeLast();
            }
            keep(quotes, new BestPrices(market.number(), market.time(), bid, bidSize, ask, askSize), MAX_QUOTES);
        }
    }

    void phaseChanged() {
        Status before = statuses.isEmpty() ? Status.RESUMED : statuses.getLast().status();
        Status status = switch (market.phase()) {
            case HALTED -> Status.HALTED;
            case VOLATILITY_AUCTION -> Status.VOLATILITY_AUCTION;
            case REOPENING_AUCTION -> Status.REOPENING_AUCTION;
            case CONTINUOUS -> Status.RESUMED;
            case PRE_OPEN, OPENING_AUCTION, CLOSING_AUCTION, CLOSED -> before;
        };
        if (status != before) {
            keep(statuses, new StatusChange(market.number(), market.time(), status), MAX_PAUSES);
        }
        quote();
    }

    /** A candle cannot have two kinds of shares, so one that a split falls into is converted. */
    void split(Adjustment split) {
        candles.splitUnfinished(split, market.time());
    }

    void refine(int factor) {
        candles.refine(factor);
        for (int left = quotes.size(); left > 0; left--) {
            BestPrices old = quotes.removeFirst();
            quotes.add(
                    new BestPrices(old.number, old.time, old.bid * factor, old.bidSize, old.ask * factor, old.askSize));
        }
    }

    void transfer(Snapshot snapshot) {
        candles.transfer(snapshot);
        snapshot.values("quotes", quotes, BestPrices.class, quotes::add);
        snapshot.values("statuses", statuses, StatusChange.class, statuses::add);
    }

    private List<Candle> invented(Period period, long count) {
        return past.newest(market.symbols().getFirst(), period, count);
    }

    private static <T> void keep(Deque<T> recent, T newest, int max) {
        if (recent.size() == max) {
            recent.removeFirst();
        }
        recent.add(newest);
    }
}
