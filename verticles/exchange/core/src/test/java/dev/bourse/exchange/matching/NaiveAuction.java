package dev.bourse.exchange.matching;

import java.math.BigInteger;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Calculates the clearing price of a {@link NaiveBook} by trying all prices that could be the best. */
final class NaiveAuction {
    private NaiveAuction() {}

    /** Returns the clearing price, volume and surplus, or null if the book is not crossed. */
    static long @Nullable [] clearing(NaiveBook book) {
        if (book.buys.isEmpty() || book.sells.isEmpty() || book.buys.getFirst().price < book.sells.getFirst().price) {
            return null;
        }
        long low = book.sells.getFirst().price;
        long high = book.buys.getFirst().price;
        long near = book.guard.market != null ? book.guard.market : low + ((high - low) >>> 1);
        // Nothing changes between the prices of two orders. Only prices next to those of orders and the reference can
        // be the best.
        return Stream.of(book.buys, book.sells)
                .flatMap(List::stream)
                .flatMap(order -> Stream.of(order.price - 1, order.price, order.price + 1, near))
                .filter(price -> price >= low && price <= high)
                .distinct()
                .map(price -> outcome(book, price))
                .max(Comparator.comparingLong((long[] outcome) -> outcome[1])
                        .thenComparingLong(outcome -> -Math.abs(outcome[2]))
                        .thenComparing(outcome -> BigInteger.valueOf(outcome[0])
                                .subtract(BigInteger.valueOf(near))
                                .abs()
                                .negate())
                        .thenComparingLong(outcome -> outcome[0]))
                .orElseThrow();
    }

    /** Returns for each order of a side how many hidden parts all orders at its price trade, at least 1. */
    static Map<NaiveOrder, Long> certainParts(List<NaiveOrder> side, long volume) {
        Map<NaiveOrder, Long> result = new HashMap<>();
        long left = volume;
        for (long price : side.stream().map(order -> order.price).distinct().toList()) {
            List<NaiveOrder> level =
                    side.stream().filter(order -> order.price == price).toList();
            long parts = 1;
            while (lots(level, parts) < lots(level, parts + 1) && lots(level, parts + 1) <= left) {
                parts++;
            }
            for (NaiveOrder order : level) {
                result.put(order, parts);
                left -= order.left();
            }
        }
        return result;
    }

    private static long lots(List<NaiveOrder> level, long parts) {
        return level.stream()
                .mapToLong(order -> order.displayed + order.hiddenLots(parts))
                .sum();
    }

    private static long[] outcome(NaiveBook book, long price) {
        long demand = 0;
        for (NaiveOrder order : book.buys) {
            demand += order.price >= price ? order.left() : 0;
        }
        long supply = 0;
        for (NaiveOrder order : book.sells) {
            supply += order.price <= price ? order.left() : 0;
        }
        return new long[] {price, Math.min(demand, supply), demand - supply};
    }
}
