package dev.bourse.marketdata.stream;

import dev.bourse.exchange.book.InstrumentDefinition;
import dev.bourse.exchange.matching.LevelHash;
import dev.bourse.market.candle.Candle;
import dev.bourse.marketdata.market.BookSnapshot;
import dev.bourse.marketdata.market.InstrumentSnapshot;
import dev.bourse.marketdata.market.LevelChanges;
import dev.bourse.marketdata.trade.AmendedTrade;
import dev.bourse.marketdata.trade.Trade;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;

/** Writes market data as JSON. Prices and quantities are decimal strings, times are microseconds since 1970 UTC. */
public final class MarketJson {
    private MarketJson() {}

    /** The name of an enumeration's value in JSON. */
    public static String wireName(Enum<?> value) {
        return value.name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /** Converts a text to a JSON string. */
    public static String quoted(String text) {
        StringBuilder out = new StringBuilder(text.length() + 2).append('"');
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            if (c == '"' || c == '\\') {
                out.append('\\').append(c);
            } else if (c < ' ') {
                out.append(String.format("\\u%04x", (int) c));
            } else {
                out.append(c);
            }
        }
        return out.append('"').toString();
    }

    /**
     * A message with a complete book.
     *
     * @param conflated updates skipped since the client's last message, -1 for the first message
     */
    static String book(InstrumentSnapshot snapshot, int depth, long conflated) {
        InstrumentDefinition of = snapshot.definition();
        BookSnapshot book = snapshot.book().upTo(depth);
        StringBuilder out = startMessage("book", of).append(",\"depth\":").append(depth);
        appendState(out, snapshot);
        appendHash(out, snapshot, depth);
        out.append(",\"tickSize\":").append(quoted(of.price(1)));
        if (!of.grid().allowsEveryTick()) {
            out.append(",\"tickTable\":").append(table(of));
        }
        out.append(",\"lotSize\":").append(quoted(of.quantity(1)));
        if (conflated >= 0) {
            out.append(",\"conflated\":").append(conflated);
        }
        out.append(",\"bids\":");
        levels(out, of, book.bids());
        out.append(",\"asks\":");
        levels(out, of, book.asks());
        return out.append('}').toString();
    }

    private static String table(InstrumentDefinition of) {
        return of.tickSizes().table().stream()
                .map(row -> "{\"from\":\"" + row.get("from") + "\",\"tickSize\":\"" + row.get("tickSize") + "\"}")
                .collect(Collectors.joining(",", "[", "]"));
    }

    /** A message with the levels that changed between two snapshots of an instrument. */
    static String change(InstrumentSnapshot from, InstrumentSnapshot to, int depth) {
        InstrumentDefinition of = to.definition();
        StringBuilder out = startMessage("change", of).append(",\"depth\":").append(depth);
        out.append(",\"previous\":").append(from.book().number());
        appendState(out, to);
        appendHash(out, to, depth);
        BookSnapshot old = from.book().upTo(depth);
        BookSnapshot fresh = to.book().upTo(depth);
        out.append(",\"bids\":");
        difference(out, of, old.bids(), fresh.bids(), true);
        out.append(",\"asks\":");
        difference(out, of, old.asks(), fresh.asks(), false);
        return out.append('}').toString();
    }

    static String trades(InstrumentDefinition of, List<Trade> trades) {
        StringBuilder out = startMessage("trades", of).append(",\"trades\":[");
        for (int i = 0; i < trades.size(); i++) {
            out.append(i == 0 ? "" : ",");
            trade(out, of, trades.get(i));
        }
        return out.append("]}").toString();
    }

    /** Appends a trade as an object. */
    static void trade(StringBuilder out, InstrumentDefinition of, Trade trade) {
        out.append("{\"id\":\"").append(trade.matchId());
        out.append("\",\"sequence\":").append(trade.number());
        out.append(",\"time\":").append(trade.time());
        out.append(",\"price\":\"").append(of.price(trade.price()));
        out.append("\",\"quantity\":\"").append(of.quantity(trade.quantity()));
        out.append("\",\"aggressor\":\"").append(wireName(trade.aggressor())).append("\"}");
    }

    /** A message about a trade that was cancelled or corrected. */
    static String amended(InstrumentDefinition of, AmendedTrade amended) {
        StringBuilder out = startMessage(amended.cancels() ? "trade-cancelled" : "trade-corrected", of);
        out.append(",\"match\":\"").append(amended.matchId());
        out.append("\",\"sequence\":").append(amended.number());
        out.append(",\"time\":").append(amended.time());
        out.append(",\"tradeTime\":").append(amended.tradeTime());
        out.append(",\"oldPrice\":\"").append(of.price(amended.oldPrice()));
        out.append("\",\"oldQuantity\":\"").append(of.quantity(amended.oldQuantity()));
        if (!amended.cancels()) {
            out.append("\",\"price\":\"").append(of.price(amended.price()));
            out.append("\",\"quantity\":\"").append(of.quantity(amended.quantity()));
        }
        return out.append("\"}").toString();
    }

    /** A message with the number of trades that the client missed. */
    static String missed(InstrumentDefinition of, long trades) {
        return startMessage("missed", of)
                .append(",\"channel\":\"trades\",\"trades\":")
                .append(trades)
                .append('}')
                .toString();
    }

    /**
     * A message with a candle.
     *
     * @param complete whether the candle's period has ended
     */
    static String candle(InstrumentDefinition of, int resolution, Candle candle, boolean complete) {
        return startMessage("candle", of)
                .append(",\"resolution\":")
                .append(resolution)
                .append(",\"complete\":")
                .append(complete)
                .append(",\"start\":")
                .append(candle.start())
                .append(",\"open\":\"")
                .append(of.price(candle.prices().open()))
                .append("\",\"high\":\"")
                .append(of.price(candle.prices().high()))
                .append("\",\"low\":\"")
                .append(of.price(candle.prices().low()))
                .append("\",\"close\":\"")
                .append(of.price(candle.prices().close()))
                .append("\",\"volume\":\"")
                .append(of.quantity(candle.volume()))
                .append("\",\"turnover\":\"")
                .append(of.amount(candle.turnover()))
                .append("\",\"trades\":")
                .append(candle.trades())
                .append('}')
                .toString();
    }

    /** A message with the symbols that an instrument had before. */
    static String symbolChanged(InstrumentSnapshot snapshot) {
        List<String> symbols = snapshot.symbols();
        return startMessage("symbol-changed", snapshot.definition())
                .append(symbols.subList(0, symbols.size() - 1).stream()
                        .map(MarketJson::quoted)
                        .collect(Collectors.joining(",", ",\"formerSymbols\":[", "]}")))
                .toString();
    }

    private static StringBuilder startMessage(String type, InstrumentDefinition of) {
        return new StringBuilder(256)
                .append("{\"type\":\"")
                .append(type)
                .append("\",\"symbol\":")
                .append(quoted(of.symbol()));
    }

    private static void appendState(StringBuilder out, InstrumentSnapshot snapshot) {
        out.append(",\"sequence\":").append(snapshot.book().number());
        out.append(",\"time\":").append(snapshot.book().time());
        out.append(",\"phase\":\"").append(wireName(snapshot.phase())).append('"');
        if (snapshot.haltedByBreaker()) {
            out.append(",\"haltReason\":\"circuit-breaker\"");
        }
        snapshot.indication()
                .ifPresent(auction -> out.append(",\"auction\":{\"price\":\"")
                        .append(snapshot.definition().price(auction.price()))
                        .append("\",\"volume\":\"")
                        .append(snapshot.definition().quantity(auction.volume()))
                        .append("\",\"surplus\":\"")
                        .append(snapshot.definition().quantity(auction.surplus()))
                        .append("\"}"));
    }

    /** Appends the deepest hash that the client can check, if the core hashed the book at this moment. */
    private static void appendHash(StringBuilder out, InstrumentSnapshot snapshot, int depth) {
        boolean deep = depth >= LevelHash.DEEP;
        snapshot.hashed()
                .filter(hashed -> depth >= LevelHash.TOP
                        && hashed.snapshot().book().number() == snapshot.book().number())
                .ifPresent(hashed -> out.append(",\"hash\":{\"levels\":")
                        .append(deep ? LevelHash.DEEP : LevelHash.TOP)
                        .append(",\"value\":\"")
                        .append(HexFormat.of().toHexDigits(deep ? hashed.deepHash() : hashed.topHash()))
                        .append("\"}"));
    }

    private static void levels(StringBuilder out, InstrumentDefinition of, long[] side) {
        out.append('[');
        for (int at = 0; at < side.length; at += BookSnapshot.LEVEL) {
            level(out, of, at == 0, side[at], side[at + 1], side[at + 2]);
        }
        out.append(']');
    }

    /** Appends the changed levels. Removed levels have quantity and orders 0. */
    private static void difference(StringBuilder out, InstrumentDefinition of, long[] old, long[] fresh, boolean buy) {
        out.append('[');
        int start = out.length();
        LevelChanges.visit(
                old,
                fresh,
                buy,
                (price, quantity, orders) -> level(out, of, out.length() == start, price, quantity, orders));
        out.append(']');
    }

    private static void level(
            StringBuilder out, InstrumentDefinition of, boolean first, long price, long quantity, long orders) {
        out.append(first ? "[\"" : ",[\"").append(of.price(price));
        out.append("\",\"").append(of.quantity(quantity));
        out.append("\",").append(orders).append(']');
    }
}
