package dev.bourse.simulator.crowd;

import dev.bourse.exchange.protocol.TimeInForce;
import dev.bourse.simulator.FlowCommands;

/**
 * The traders of one stock who send aggressive orders: large, noisy, informed and following the trend.
 *
 * <p>Orders come in bursts, because each one provokes others, as in a Hawkes process. Their sides can be foreseen, as
 * in real markets. The price cannot, because the belief moves only by the <i>surprise</i> of an order: its side less
 * the side that was expected.
 */
final class Takers {
    /** The orders that an order provokes on average. */
    private static final double PROVOKED = 0.6;

    private static final int PROVOKED_AT_ONCE = 3;
    private static final double PROVOKED_SECONDS = 2;
    private static final int MAX_PROVOKED = 200;
    /** The share of a stock's variance that comes from the surprises of orders. */
    private static final double VARIANCE_SHARE = 0.25;
    /** The mean order size, as a multiple of the most common size. */
    static final double MEAN_SIZE = 2;

    private static final int MIN_PARTS = 4;
    private static final int MAX_PARTS = 300;
    /** How far the first part of a large order moves the belief, in steps per square root of the number of parts. */
    private static final double FIRST_PART = 0.5;
    /** All informed traders take the same side once value and belief are this many typical steps apart. */
    private static final double CONVINCING_STEPS = 12;

    private static final double HERDING = 0.6;
    private static final double TREND_MEMORY = 0.1;
    private static final double SURPRISE_MEMORY = 0.002;
    private static final int REACH_LEVELS = 6;

    private final CrowdStock stock;
    private final CrowdVenue venue;
    private final StockValue valuation;
    private final MarketMakers makers;
    private final SeededRandom random;
    private final double step;
    private final double large;
    private final double noise;
    private final double informed;
    private final double trend;

    private int provoked;
    private int partsLeft;
    private int largeSide;
    private int lastSide;
    private double average;
    private double usualSquare = 0.6;

    Takers(
            CrowdStock stock,
            CrowdMix mix,
            CrowdVenue venue,
            StockValue valuation,
            MarketMakers makers,
            SeededRandom random) {
        this.stock = stock;
        this.venue = venue;
        this.valuation = valuation;
        this.makers = makers;
        this.random = random;
        step = step(stock);
        large = mix.large() / mix.weights();
        noise = mix.noise() / mix.weights();
        informed = mix.informed() / mix.weights();
        trend = mix.trend() / mix.weights();
        average = venue.lastPrice;
    }

    /** How far an unexpected order of the mean size moves the belief, as a fraction of the belief. */
    static double step(CrowdStock stock) {
        return stock.volatility() * 1e-4 * Math.sqrt(VARIANCE_SHARE / (60 * stock.activity()));
    }

    /** Raises the rate of orders for a short time. */
    void excite(int orders) {
        provoked = Math.min(provoked + orders, MAX_PROVOKED);
    }

    /** The microseconds until the next order. */
    long delay(Economy economy) {
        return random.delay(baseRate(economy) + excitedRate(economy));
    }

    private double baseRate(Economy economy) {
        return stock.activity() * (1 - PROVOKED) * economy.tradingPace();
    }

    private double excitedRate(Economy economy) {
        return provoked * economy.speed() / PROVOKED_SECONDS;
    }

    /**
     * Sends the next order.
     *
     * @param forced the side that large traders have to take in a crash or a squeeze, otherwise 0
     */
    void trade(FlowCommands commands, Economy economy, int forced) {
        if (random.uniform() * (baseRate(economy) + excitedRate(economy)) > baseRate(economy)) {
            provoked--;
        }
        excite(random.uniform() < PROVOKED / PROVOKED_AT_ONCE ? PROVOKED_AT_ONCE : 0);
        // The makers unload their inventory on uninformed traders.
        double ofLarge = forced != 0 ? forced : partsLeft > 0 ? largeSide : 0.8 * makers.load();
        double ofNoise = Math.clamp(HERDING * lastSide + 0.4 * makers.load() + 0.5 * imbalance(), -1, 1);
        double ofTrend = Math.signum(venue.lastPrice - average);
        double ofInformed = Math.clamp(valuation.secret() / (CONVINCING_STEPS * step), -1, 1);
        average += TREND_MEMORY * (venue.lastPrice - average);

        double who = random.uniform();
        boolean isLarge = who <= large;
        boolean isInformed = who > large + noise + trend;
        int side = random.sign(isLarge ? ofLarge : isInformed ? ofInformed : who <= large + noise ? ofNoise : ofTrend);
        long lots = size();
        tell(side - (large * ofLarge + noise * ofNoise + trend * ofTrend), lots);
        if (isLarge && forced == 0) {
            continueLargeOrder(side, ofLarge);
        }
        lastSide = side;
        send(commands, side, isInformed ? lots + bargains(side) : lots);
    }

    /**
     * Moves the belief by an order's surprise, and the hidden value by a random step. That step is scaled by the
     * average surprise instead of this order's, so it hardly depends on outsiders, and two runs with the same seed can
     * be compared.
     */
    private void tell(double surprise, long lots) {
        double weight = step * Math.sqrt(lots / (MEAN_SIZE * stock.orderSize()));
        usualSquare += SURPRISE_MEMORY * (surprise * surprise - usualSquare);
        double unseen = weight * Math.sqrt(usualSquare) * random.sign(0);
        valuation.learn(weight * surprise, informed > 0 ? unseen : weight * surprise);
    }

    /** The number of parts has a heavy tail, which gives the sides of orders their long memory. */
    private void continueLargeOrder(int side, double expected) {
        if (partsLeft == 0) {
            double chance = random.uniform();
            partsLeft = (int) Math.min(MAX_PARTS, MIN_PARTS / StrictMath.cbrt(chance * chance));
            largeSide = side;
            valuation.move(FIRST_PART * step * Math.sqrt(partsLeft) * (side - expected));
        }
        partsLeft--;
    }

    /** Odd lots, round lots, and now and then a block. */
    private long size() {
        double kind = random.uniform();
        double within = random.uniform();
        double size = kind < 0.25
                ? within
                : kind < 0.65
                        ? 1
                        : kind < 0.9
                                ? 1 + Math.ceil(2 * within)
                                : kind < 0.99 ? 3 + Math.ceil(5 * within) : 10 + Math.ceil(15 * within);
        return Math.max(1, (long) (size * stock.orderSize()));
    }

    /**
     * The imbalance of outsiders' orders at the best prices, from -1 to 1. Traders who see a long queue of bids buy at
     * once instead of joining it.
     */
    private double imbalance() {
        double bid = venue.outside.displayed(1, (double) makers.best(1));
        double offered = venue.outside.displayed(-1, (double) makers.best(-1));
        return (bid - offered) / (bid + offered + 20.0 * stock.orderSize());
    }

    /** Informed traders also take what outsiders offer for less than it is worth. */
    private long bargains(int side) {
        double value = makers.centre() * (1 + valuation.secret());
        return (long) Math.min(venue.outside.displayed(-side, value), 10.0 * stock.orderSize());
    }

    private void send(FlowCommands commands, int side, long lots) {
        long limit = makers.best(-side) + side * makers.spacing() * REACH_LEVELS;
        long own = makers.best(side);
        long allowed = venue.collar(side, side > 0 ? Math.max(venue.lastPrice, own) : Math.min(venue.lastPrice, own));
        long price = venue.valid(side, side > 0 ? Math.min(limit, allowed) : Math.max(limit, allowed));
        if (price > 0) {
            venue.place(commands, venue.takerAccount(side), side, price, lots, TimeInForce.IOC);
        }
    }

    /** Sends a buy and a sell that meet near the centre, so that an auction has a price. */
    void joinAuction(FlowCommands commands) {
        double usual = stock.orderSize() * (1 + 100 * stock.activity());
        long lots = (long) Math.ceil(usual * random.between(0.5, 1.5));
        for (int side = 1; side >= -1; side -= 2) {
            long price = venue.valid(side, makers.best(-side));
            if (price > 0) {
                int account = venue.account(side > 0 ? CrowdVenue.MAKERS : CrowdVenue.MAKERS + 1);
                venue.place(commands, account, side, price, lots, TimeInForce.GFA);
            }
        }
    }

    /** Applies a split, a dividend or a finer tick. */
    void rescale(double factor) {
        average *= factor;
    }
}
