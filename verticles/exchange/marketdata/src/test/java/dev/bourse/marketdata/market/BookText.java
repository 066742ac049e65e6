package dev.bourse.marketdata.market;

import dev.bourse.exchange.book.MarketBook;
import dev.bourse.exchange.core.CoreView;
import dev.bourse.exchange.matching.OrderBook;
import dev.bourse.exchange.matching.Side;
import java.util.ArrayList;
import java.util.List;

/** Converts books to text, by order priority and by level, so that they can be compared completely. */
public final class BookText {
    private BookText() {}

    /** The book of the core. */
    public static List<String> ofCore(CoreView core, int instrumentId) {
        OrderBook book = core.book(instrumentId);
        List<String> lines = new ArrayList<>();
        for (Side side : Side.values()) {
            book.visitOrders(
                    side, order -> lines.add(line(order.orderId, side == Side.BUY, order.price, order.displayed)));
            int levels = book.levelCount(side);
            long[] prices = new long[levels];
            long[] quantities = new long[levels];
            int[] orders = new int[levels];
            book.depth(side, prices, quantities, orders);
            for (int i = 0; i < levels; i++) {
                lines.add(level(prices[i], quantities[i], orders[i]));
            }
        }
        return lines;
    }

    /** The rebuilt book. */
    public static List<String> of(MarketBook book) {
        List<String> lines = new ArrayList<>();
        for (boolean buy : new boolean[] {true, false}) {
            book.visit(
                    buy,
                    Integer.MAX_VALUE,
                    (orderId, isBuy, price, displayed) -> lines.add(line(orderId, isBuy, price, displayed)));
            for (int position = 0; position < book.levelCount(buy); position++) {
                lines.add(level(book.price(buy, position), book.displayed(buy, position), book.orders(buy, position)));
            }
        }
        return lines;
    }

    private static String line(long orderId, boolean buy, long price, long displayed) {
        return (buy ? "buy " : "sell ") + orderId + " " + displayed + " at " + price;
    }

    private static String level(long price, long displayed, int orders) {
        return "level " + price + ": " + displayed + " of " + orders;
    }
}
