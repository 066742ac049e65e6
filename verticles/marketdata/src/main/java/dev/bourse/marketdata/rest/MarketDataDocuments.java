package dev.bourse.marketdata.rest;

import dev.bourse.exchange.book.InstrumentDefinition;
import dev.bourse.marketdata.candle.Candle;
import dev.bourse.marketdata.market.BookSnapshot;
import dev.bourse.marketdata.market.InstrumentSnapshot;
import dev.bourse.marketdata.stream.MarketJson;
import dev.bourse.marketdata.trade.DayStatistics.Day;
import dev.bourse.marketdata.trade.Trade;
import dev.bourse.marketdata.trade.VolumeProfile;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.List;

/**
 * Writes the JSON documents of the REST API. Prices, quantities and amounts are decimal strings. Ids of orders and
 * trades are strings.
 */
final class MarketDataDocuments {
    private MarketDataDocuments() {}

    static JsonObject instrument(InstrumentSnapshot snapshot) {
        InstrumentDefinition of = snapshot.definition();
        return new JsonObject()
                .put("symbol", of.symbol())
                .put("base", of.base().symbol())
                .put("quote", of.quote().symbol())
                .mergeIn(new JsonObject(of.tickSizes().fields()))
                .put("lotSize", of.lotSize().toPlainString())
                .put("phase", MarketJson.word(snapshot.phase()))
                .put("day", day(of, snapshot.day()));
    }

    private static JsonObject day(InstrumentDefinition of, Day day) {
        JsonObject json = new JsonObject()
                .put("volume", of.quantity(day.volume()))
                .put("turnover", of.amount(day.turnover()))
                .put("trades", day.trades());
        if (day.last() != 0) {
            json.put("last", of.price(day.last()));
        }
        if (day.previousClose() != 0) {
            json.put("previousClose", of.price(day.previousClose()));
        }
        if (day.trades() > 0) {
            json.put("open", of.price(day.open()))
                    .put("high", of.price(day.high()))
                    .put("low", of.price(day.low()))
                    .put("vwap", of.average(day.turnover(), day.volume()));
        }
        return json;
    }

    /** The current book. */
    static JsonObject book(InstrumentSnapshot snapshot, int depth) {
        JsonObject json = new JsonObject().put("symbol", snapshot.definition().symbol());
        json.put("phase", MarketJson.word(snapshot.phase()));
        if (snapshot.haltedByBreaker()) {
            json.put("haltReason", "circuit-breaker");
        }
        snapshot.indication()
                .ifPresent(auction -> json.put(
                        "auction",
                        new JsonObject()
                                .put("price", snapshot.definition().price(auction.price()))
                                .put("volume", snapshot.definition().quantity(auction.volume()))
                                .put("surplus", snapshot.definition().quantity(auction.surplus()))));
        return put(json, snapshot.definition(), snapshot.book().upTo(depth));
    }

    /** Past books, oldest first. The newest one is repeated at the top level. */
    static JsonObject books(InstrumentDefinition of, List<BookSnapshot> books, boolean complete, int depth) {
        JsonArray all = new JsonArray();
        books.forEach(book -> all.add(put(new JsonObject(), of, book.upTo(depth))));
        JsonObject json = new JsonObject().put("symbol", of.symbol());
        if (books.isEmpty()) {
            json.put("bids", new JsonArray()).put("asks", new JsonArray());
        } else {
            put(json, of, books.getLast().upTo(depth));
        }
        return json.put("books", all).put("complete", complete);
    }

    private static JsonObject put(JsonObject json, InstrumentDefinition of, BookSnapshot book) {
        return json.put("sequence", book.number())
                .put("time", book.time())
                .put("bids", levels(of.at(book.number()), book.bids()))
                .put("asks", levels(of.at(book.number()), book.asks()));
    }

    private static JsonArray levels(InstrumentDefinition of, long[] side) {
        JsonArray levels = new JsonArray();
        for (int at = 0; at < side.length; at += BookSnapshot.LEVEL) {
            levels.add(new JsonObject()
                    .put("price", of.price(side[at]))
                    .put("quantity", of.quantity(side[at + 1]))
                    .put("orders", side[at + 2]));
        }
        return levels;
    }

    static JsonObject order(InstrumentDefinition of, long orderId, long price, long displayed) {
        return new JsonObject()
                .put("id", String.valueOf(orderId))
                .put("price", of.price(price))
                .put("quantity", of.quantity(displayed));
    }

    static JsonObject candle(InstrumentDefinition of, Candle candle) {
        return new JsonObject()
                .put("start", candle.start())
                .put("open", of.price(candle.prices().open()))
                .put("close", of.price(candle.prices().close()))
                .put("high", of.price(candle.prices().high()))
                .put("low", of.price(candle.prices().low()))
                .put("volume", of.quantity(candle.volume()))
                .put("turnover", of.amount(candle.turnover()))
                .put("trades", candle.trades());
    }

    static JsonObject volumeProfile(InstrumentDefinition of, VolumeProfile.Copy profile) {
        JsonArray levels = new JsonArray();
        for (VolumeProfile.Level level : profile.levels()) {
            levels.add(JsonObject.of("price", of.price(level.price()), "volume", of.quantity(level.volume())));
        }
        return new JsonObject()
                .put("symbol", of.symbol())
                .put("lastTradeId", String.valueOf(profile.lastMatchId()))
                .put("complete", profile.complete())
                .put("levels", levels);
    }

    static JsonObject trade(InstrumentDefinition of, Trade trade) {
        return new JsonObject()
                .put("id", String.valueOf(trade.matchId()))
                .put("sequence", trade.number())
                .put("time", trade.time())
                .put("price", of.price(trade.price()))
                .put("quantity", of.quantity(trade.quantity()))
                .put("aggressor", MarketJson.word(trade.aggressor()));
    }
}
