package dev.bourse.marketdata.rest;

import dev.bourse.exchange.book.InstrumentDefinition;
import dev.bourse.market.candle.Candle;
import dev.bourse.marketdata.market.BookSnapshot;
import dev.bourse.marketdata.market.InstrumentSnapshot;
import dev.bourse.marketdata.trade.DayStatistics.Day;
import dev.bourse.marketdata.trade.Trade;
import dev.bourse.marketdata.trade.VolumeProfile;
import dev.bourse.platform.api.Api;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.List;

/**
 * Writes the JSON documents of the REST API. Prices, quantities and amounts are decimal strings. Ids of orders and
 * trades are strings.
 */
public final class MarketDataDocuments {
    private MarketDataDocuments() {}

    static Api.Instrument instrument(InstrumentSnapshot snapshot) {
        InstrumentDefinition of = snapshot.definition();
        return new Api.Instrument()
                .symbol(of.symbol())
                .base(of.base().symbol())
                .quote(of.quote().symbol())
                .with(new Api.TicksSet(new JsonObject(of.tickSizes().fields())))
                .lotSize(of.lotSize())
                .phase(snapshot.phase())
                .day(day(of, snapshot.day()));
    }

    private static Api.DayStatistics day(InstrumentDefinition of, Day day) {
        Api.DayStatistics json = new Api.DayStatistics()
                .volume(of.quantity(day.volume()))
                .turnover(of.amount(day.turnover()))
                .trades(day.trades());
        if (day.last() != 0) {
            json.last(of.price(day.last()));
        }
        if (day.previousClose() != 0) {
            json.previousClose(of.price(day.previousClose()));
        }
        if (day.trades() > 0) {
            json.open(of.price(day.open()))
                    .high(of.price(day.high()))
                    .low(of.price(day.low()))
                    .vwap(of.average(day.turnover(), day.volume()));
        }
        return json;
    }

    /** The current book. */
    static Api.Book book(InstrumentSnapshot snapshot, int depth) {
        InstrumentDefinition of = snapshot.definition();
        Api.Book json = new Api.Book().symbol(of.symbol()).phase(snapshot.phase());
        if (snapshot.haltedByBreaker()) {
            json.haltReason("circuit-breaker");
        }
        snapshot.indication()
                .ifPresent(auction -> json.auction(new Api.BookAuction()
                        .price(of.price(auction.price()))
                        .volume(of.quantity(auction.volume()))
                        .surplus(of.quantity(auction.surplus()))));
        return json.with(book(of, snapshot.book().upTo(depth)));
    }

    /** Past books, oldest first. The newest one is repeated at the top level. */
    static Api.Book books(InstrumentDefinition of, List<BookSnapshot> books, boolean complete, int depth) {
        List<Api.PastBook> all =
                books.stream().map(book -> book(of, book.upTo(depth))).toList();
        Api.Book json = new Api.Book().symbol(of.symbol());
        if (all.isEmpty()) {
            json.bids(List.of()).asks(List.of());
        } else {
            json.with(all.getLast());
        }
        return json.books(all).complete(complete);
    }

    private static Api.PastBook book(InstrumentDefinition of, BookSnapshot book) {
        return new Api.PastBook()
                .sequence(book.number())
                .time(book.time())
                .bids(levels(of.at(book.number()), book.bids()))
                .asks(levels(of.at(book.number()), book.asks()));
    }

    private static List<Api.Level> levels(InstrumentDefinition of, long[] side) {
        List<Api.Level> levels = new ArrayList<>();
        for (int at = 0; at < side.length; at += BookSnapshot.LEVEL) {
            levels.add(new Api.Level()
                    .price(of.price(side[at]))
                    .quantity(of.quantity(side[at + 1]))
                    .orders(side[at + 2]));
        }
        return levels;
    }

    static Api.BookOrder order(InstrumentDefinition of, long orderId, long price, long displayed) {
        return new Api.BookOrder()
                .id(String.valueOf(orderId))
                .price(of.price(price))
                .quantity(of.quantity(displayed));
    }

    public static Api.Candle candle(InstrumentDefinition of, Candle candle) {
        return new Api.Candle()
                .start(candle.start())
                .open(of.price(candle.prices().open()))
                .close(of.price(candle.prices().close()))
                .high(of.price(candle.prices().high()))
                .low(of.price(candle.prices().low()))
                .volume(of.quantity(candle.volume()))
                .turnover(of.amount(candle.turnover()))
                .trades(candle.trades());
    }

    static Api.VolumeProfile volumeProfile(InstrumentDefinition of, VolumeProfile.Copy profile) {
        List<Api.VolumeLevel> levels = new ArrayList<>();
        for (VolumeProfile.Level level : profile.levels()) {
            levels.add(new Api.VolumeLevel().price(of.price(level.price())).volume(of.quantity(level.volume())));
        }
        return new Api.VolumeProfile()
                .symbol(of.symbol())
                .lastTradeId(String.valueOf(profile.lastMatchId()))
                .complete(profile.complete())
                .levels(levels);
    }

    public static Api.Trade trade(InstrumentDefinition of, Trade trade) {
        return new Api.Trade()
                .id(String.valueOf(trade.matchId()))
                .sequence(trade.number())
                .time(trade.time())
                .price(of.price(trade.price()))
                .quantity(of.quantity(trade.quantity()))
                .aggressor(trade.aggressor());
    }
}
