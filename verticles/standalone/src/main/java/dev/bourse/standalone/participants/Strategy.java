package dev.bourse.standalone.participants;

import dev.bourse.standalone.participants.OrderAction.Kind;
import dev.bourse.standalone.participants.ParticipantOrders.Open;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;

/** The trading rules of a participant. They are deterministic for the same random numbers and prices. */
enum Strategy {
    /** Quotes on both sides of its estimated price. The more shares it holds, the lower it quotes. */
    MARKET_MAKER(52) {
        @Override
        Optional<OrderAction> decide(PriceHistory history, ParticipantOrders own, SplittableRandom random) {
            return Quoting.next(history, own, random);
        }
    },

    /** Leaves large orders at round prices for minutes. It trades only the featured stock. */
    INVESTOR(3) {
        private static final int ROUND = 5;
        private static final int FARTHEST = 7;
        private static final int PATIENCE = 60;

        @Override
        Optional<OrderAction> decide(PriceHistory history, ParticipantOrders own, SplittableRandom random) {
            Stock stock = history.stock();
            int surplus = own.of(stock, true).size() - own.of(stock, false).size();
            boolean buy = surplus == 0 ? random.nextBoolean() : surplus < 0;
            List<Open> walls = own.of(stock, buy);
            if (walls.size() >= WALLS) {
                return random.nextInt(PATIENCE) == 0
                        ? Optional.of(new OrderAction.Cancel(walls.getFirst()))
                        : Optional.empty();
            }
            long step = ROUND * stock.spacing();
            long away = random.nextInt(1, FARTHEST);
            long price = (history.middle() / step + (buy ? -away : away + 1)) * step;
            return Optional.of(new OrderAction.Place(stock, Kind.LIMIT, buy, price, 500L * random.nextInt(4, 12)));
        }
    },

    /** Buys a rising stock and sells a falling one. It closes its position when the trend ends. */
    TREND_FOLLOWER(5) {
        private static final long MAX_HOLDING = 2_000;

        @Override
        Optional<OrderAction> decide(PriceHistory history, ParticipantOrders own, SplittableRandom random) {
            long trend = history.trend();
            long holding = own.holding(history.stock());
            long quantity = 100L * (1 + random.nextInt(3));
            if (trend > 0 && holding < MAX_HOLDING) {
                return Optional.of(take(history, true, quantity));
            }
            if (trend < 0 && holding > -MAX_HOLDING) {
                return Optional.of(take(history, false, quantity));
            }
            return trend != 0 || holding == 0
                    ? Optional.empty()
                    : Optional.of(take(history, holding < 0, Math.min(quantity, Math.abs(holding))));
        }
    },

    /** Trades at random, more often towards the estimated price. Few of its orders are large. */
    NOISE(40) {
        private static final int MAX_OPEN_ORDERS = 20;

        @Override
        Optional<OrderAction> decide(PriceHistory history, ParticipantOrders own, SplittableRandom random) {
            Stock stock = history.stock();
            boolean buy = random.nextInt(4) < (history.isCheap() ? 3 : history.isDear() ? 1 : 2);
            List<Open> waiting = own.of(stock, buy);
            if (!waiting.isEmpty() && (own.size() >= MAX_OPEN_ORDERS || random.nextInt(3) == 0)) {
                return Optional.of(new OrderAction.Cancel(waiting.getFirst()));
            }
            long quantity = 1L + random.nextInt(stock.isFeatured() && random.nextInt(25) == 0 ? 2_000 : 200);
            if (!history.hasTraded() || own.size() >= MAX_OPEN_ORDERS || random.nextInt(10) < 6) {
                return Optional.of(take(history, buy, quantity));
            }
            long away = random.nextLong(1, 2 + history.middle() / 200);
            long price = Math.max(1, history.middle() + (buy ? -away : away));
            return Optional.of(new OrderAction.Place(stock, Kind.LIMIT, buy, price, quantity));
        }
    };

    /** Large orders of an investor on each side. */
    private static final int WALLS = 3;

    private final int weight;

    Strategy(int weight) {
        this.weight = weight;
    }

    /** Returns the share of all actions with this strategy, in percent. */
    int weight() {
        return weight;
    }

    /** Returns the next action in a stock, if there is one. */
    abstract Optional<OrderAction> decide(PriceHistory history, ParticipantOrders own, SplittableRandom random);

    /** Returns the turns that fill the book of a stock at the start and make its first trade. */
    static List<Strategy> opening(Stock stock) {
        List<Strategy> turns = new ArrayList<>(Collections.nCopies(2 * stock.levels(), MARKET_MAKER));
        turns.add(3, NOISE);
        turns.addAll(Collections.nCopies(stock.isFeatured() ? 2 * WALLS : 0, INVESTOR));
        return turns;
    }

    /** Returns an order that trades at once, with up to three quotes. */
    private static OrderAction take(PriceHistory history, boolean buy, long quantity) {
        long limit = 3 * history.stock().spacing();
        return new OrderAction.Place(
                history.stock(), Kind.TAKE, buy, history.middle() + (buy ? limit : -limit), quantity);
    }
}
