package dev.bourse.standalone.participants;

import dev.bourse.standalone.participants.OrderAction.Kind;
import dev.bourse.standalone.participants.ParticipantOrders.Open;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.Collectors;

/**
 * The rules of a market maker. It keeps one order on each of the nearest prices of a grid. If the price moves, only the
 * orders at the ends move, so a deep book needs no more calls than a shallow one.
 */
final class Quoting {
    private static final long MAX_HOLDING = 5_000;

    private Quoting() {}

    /** Whether a side of a stock lacks more than one quote. */
    static boolean isThin(Stock stock, ParticipantOrders own) {
        return Math.min(own.of(stock, true).size(), own.of(stock, false).size()) < stock.levels() - 1;
    }

    /** The most urgent of these: withdraw a passed quote, add a missing one, close a gap, change a size. */
    static Optional<OrderAction> next(PriceHistory history, ParticipantOrders own, SplittableRandom random) {
        Stock stock = history.stock();
        long skew = Math.clamp(own.holding(stock), -MAX_HOLDING, MAX_HOLDING) * stock.spacing() / MAX_HOLDING;
        Side bids = new Side(true, own.of(stock, true), history.middle() - skew, stock.spacing());
        Side asks = new Side(false, own.of(stock, false), bids.middle(), stock.spacing());
        Side thinner = bids.quotes().size() <= asks.quotes().size() ? bids : asks;
        long quantity = 50L * random.nextInt(2, 6) * random.nextInt(1, 4);
        Optional<OrderAction> retreat = bids.retreat(quantity).or(() -> asks.retreat(quantity));
        if (retreat.isPresent()) {
            return retreat;
        }
        if (thinner.quotes().size() < stock.levels()) {
            return Optional.of(new OrderAction.Place(stock, Kind.LIMIT, thinner.buy(), thinner.vacancy(), quantity));
        }
        Open any = (random.nextBoolean() ? bids : asks).quotes().get(random.nextInt(stock.levels()));
        return bids.advance(quantity)
                .or(() -> asks.advance(quantity))
                .or(() -> random.nextInt(3) == 0
                        ? Optional.of(new OrderAction.Move(any, any.priceTicks(), quantity))
                        : Optional.empty());
    }

    private record Side(boolean buy, List<Open> quotes, long middle, long spacing) {
        /** Moves a quote that the price has passed. */
        Optional<OrderAction> retreat(long quantity) {
            return quotes.stream()
                    .filter(quote -> distance(quote.priceTicks()) < 0)
                    .min(byDistance())
                    .map(quote -> new OrderAction.Move(quote, vacancy(), quantity));
        }

        /** Moves the farthest quote into a nearer gap. */
        Optional<OrderAction> advance(long quantity) {
            Open farthest = Collections.max(quotes, byDistance());
            long vacancy = vacancy();
            return distance(vacancy) < distance(farthest.priceTicks())
                    ? Optional.of(new OrderAction.Move(farthest, vacancy, quantity))
                    : Optional.empty();
        }

        /** The nearest price of the grid without a quote. */
        long vacancy() {
            Set<Long> taken = quotes.stream().map(Open::priceTicks).collect(Collectors.toSet());
            long price = (buy ? middle - 1 : middle + spacing) / spacing * spacing;
            while (taken.contains(price)) {
                price += buy ? -spacing : spacing;
            }
            return price;
        }

        private Comparator<Open> byDistance() {
            return Comparator.comparingLong(quote -> distance(quote.priceTicks()));
        }

        private long distance(long price) {
            return buy ? middle - price : price - middle;
        }
    }
}
