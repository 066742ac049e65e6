package dev.bourse.alpaca.market;

import dev.bourse.dialect.TradingVenue;
import dev.bourse.dialect.market.PublicMarket;
import dev.bourse.dialect.market.StockHistory;
import dev.bourse.dialect.market.StreamDefinition;
import dev.bourse.dialect.market.StreamSource;
import dev.bourse.dialect.market.SymbolData;
import dev.bourse.market.bar.Period;
import dev.bourse.market.calendar.TradingCalendar;
import dev.bourse.market.candle.Candle;
import dev.bourse.marketdata.trade.AmendedTrade;
import dev.bourse.marketdata.trade.Trade;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.SequencedCollection;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/** Finds the events of one channel of the stream, for one symbol or for all. Runs on the market's thread. */
final class StockChannel implements StreamSource {
    /** The symbol that stands for all. */
    static final String ALL = "*";

    static final List<String> NAMES = List.of("trades", "quotes", "bars", "updatedBars", "dailyBars", "statuses");

    /** Keeps a message far below the limits of clients. */
    private static final int EVENTS_IN_MESSAGE = 200;

    private final String channel;
    private final String symbol;
    private final TradingCalendar calendar;
    /** The last output that was published. */
    private long published;

    private long previousNow;
    /** The first minute whose bars were not published. */
    private long openMinute;

    private StockChannel(String channel, String symbol, TradingVenue venue) {
        this.channel = channel;
        this.symbol = symbol;
        calendar = venue.calendar();
        published = venue.sequence();
        previousNow = venue.marketMicros();
        openMinute = StockBars.minuteOf(previousNow);
    }

    /** Reads a name such as {@code trades AAPL}, for a stream that begins now. The symbol may be listed later. */
    static StreamDefinition define(String name, TradingVenue venue) {
        String[] parts = name.split(" ", 2);
        var _ = MarketDataCalls.listed(venue, parts[1]);
        boolean atOnce = parts[0].equals("trades") || parts[0].equals("quotes");
        return new StreamDefinition(atOnce ? 0 : 100, new StockChannel(parts[0], parts[1], venue));
    }

    @Override
    public List<?> poll(PublicMarket market, long now) {
        // Trades may still be in flight, so the clock alone ends a minute only after a poll without outputs.
        long settled = Math.max(market.time(), market.number() == published ? previousNow : 0);
        long ended = Math.max(openMinute, StockBars.minuteOf(settled));
        boolean minutes = ended > openMinute && (channel.equals("bars") || channel.equals("dailyBars"));
        long after = minutes ? 0 : published;
        Stream<PublicMarket.StockData> stocks = symbol.equals(ALL)
                ? market.stocksChangedAfter(after)
                : market.stock(symbol).filter(stock -> stock.data().number() > after).stream();
        List<List<JsonObject>> messages = stocks.map(StockMessages::new)
                .flatMap(stock -> events(stock, ended)
                        .map(event ->
                                event.put("S", symbol.equals(ALL) ? stock.data().symbol() : symbol)))
                .map(StockChannel::typeFirst)
                .gather(Gatherers.windowFixed(EVENTS_IN_MESSAGE))
                .toList();
        published = Math.max(published, market.number());
        previousNow = now;
        openMinute = ended;
        return messages;
    }

    private Stream<JsonObject> events(StockMessages stock, long ended) {
        StockHistory history = stock.history();
        return switch (channel) {
            case "trades" -> trades(stock);
            case "quotes" ->
                unpublished(history.quotes(), StockHistory.BestPrices::number)
                        .map(quote -> stock.quote(quote).put("T", "q"));
            case "statuses" ->
                unpublished(history.statuses(), StockHistory.StatusChange::number)
                        .map(change -> stock.status(change).put("T", "s"));
            case "bars" -> bars(stock, Period.MINUTE, endedMinutes(history, ended), "b");
            case "dailyBars" -> bars(stock, Period.DAY, endedMinutes(history, ended), "d");
            default ->
                bars(
                        stock,
                        Period.MINUTE,
                        unpublished(history.amendments(), AmendedTrade::number)
                                .filter(amended -> amended.tradeTime() < StockBars.minuteOf(amended.time()))
                                .map(AmendedTrade::tradeTime),
                        "u");
        };
    }

    private Stream<Long> endedMinutes(StockHistory history, long ended) {
        return ended == openMinute
                ? Stream.of()
                : history.realCandles(Period.MINUTE, openMinute, ended).stream().map(Candle::start);
    }

    /** The bars that contain some times. */
    private Stream<JsonObject> bars(StockMessages stock, Period period, Stream<Long> times, String type) {
        SortedSet<Long> starts =
                times.map(time -> period.startOf(calendar, time)).collect(Collectors.toCollection(TreeSet::new));
        List<Candle> candles =
                starts.isEmpty() ? List.of() : stock.history().realCandles(period, starts.first(), starts.last() + 1);
        return stock.bars(
                        period,
                        candles.stream()
                                .filter(candle -> starts.contains(candle.start()))
                                .toList(),
                        calendar)
                .map(bar -> bar.put("T", type));
    }

    /** The new trades as they were made, and then what operators have changed. */
    private Stream<JsonObject> trades(StockMessages stock) {
        SymbolData data = stock.data();
        List<AmendedTrade> amendments =
                unpublished(stock.history().amendments(), AmendedTrade::number).toList();
        long first = data.nextTradeId();
        while (first > data.oldestTradeId() && data.trade(first - 1).number() > published) {
            first--;
        }
        Stream<JsonObject> trades = LongStream.range(first, data.nextTradeId())
                .mapToObj(data::trade)
                .map(trade -> amendments.stream()
                        .filter(amended -> amended.matchId() == trade.matchId())
                        .findFirst()
                        .map(amended -> new Trade(
                                trade.number(),
                                trade.matchId(),
                                trade.time(),
                                amended.oldPrice(),
                                amended.oldQuantity(),
                                trade.aggressor()))
                        .orElse(trade))
                .map(trade -> stock.trade(trade).put("T", "t"));
        return Stream.concat(trades, amendments.stream().map(stock::amendment));
    }

    private <T> Stream<T> unpublished(SequencedCollection<T> recent, ToLongFunction<T> number) {
        return recent.reversed().stream()
                .takeWhile(each -> number.applyAsLong(each) > published)
                .toList()
                .reversed()
                .stream();
    }

    /** Some clients decode a message in one pass, and need its type first. */
    private static JsonObject typeFirst(JsonObject event) {
        return JsonObject.of("T", event.getValue("T"), "S", event.getValue("S")).mergeIn(event);
    }
}
