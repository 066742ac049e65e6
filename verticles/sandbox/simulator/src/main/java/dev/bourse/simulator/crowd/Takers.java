package dev.bourse.simulator.crowd;

import dev.bourse.exchange.protocol.TimeInForce;
import dev.bourse.simulator.FlowCommands;

/**
 * The traders of one stock who send aggressive orders: large, noisy, informed and following the trend.
 *
 * <p>Orders cluster on three scales. A decision becomes a <i>burst</i> of orders that are milliseconds apart. Each
 * burst provokes others within seconds, and draws attention for minutes, as in a Hawkes process. The stock's value
 * takes a step with each burst, so it moves most while it trades most.
 *
 * <p>No taker looks at trades or at the sizes in the book, which anybody can fake for free.
 */
final class Takers {
    /** The mean quantity that an order trades, as a multiple of the most common size. */
    static final double MEAN_SIZE = 1.5;

    /** A burst of n orders goes on with the chance n / (n + this). That gives it a heavy tail and this mean. */
    private static final double BURST_END = 1.6;

    private static final double MEAN_BURST = 2.3;
    private static final double MAX_GOING_ON = 0.85;
    private static final double CHANGE_OF_SIDE = 0.08;
    /** The pause within a burst is 1 ms, doubled up to this many times. */
    private static final double MAX_DOUBLINGS = 9;

    /** The chance that a burst provokes another one soon, and the mean delay of that one. */
    private static final double PROVOKED = 0.1;

    private static final double PROVOKED_SECONDS = 2;
    private static final int MAX_PROVOKED = 100;
    /** The same for a burst that comes later. */
    private static final double ATTRACTED = 0.2;

    private static final double ATTRACTED_SECONDS = 600;
    /** Attention adds at most this many times the usual activity. */
    private static final double MAX_ATTENTION = 4;

    /** The share of a stock's variance that comes from the steps of its own value. */
    private static final double VARIANCE_SHARE = 0.32;

    /** The mean side of traders without a view while the makers' inventory is at its limit. */
    private static final double LEANING = 0.2;

    private static final int MIN_PARTS = 2;
    private static final int MAX_PARTS = 100;
    private static final double TREND_MEMORY = 0.1;
    /** An order of this many times the common size goes beyond the best price. */
    private static final int SWEEPING_SIZE = 7;

    private final CrowdStock stock;
    private final CrowdVenue venue;
    private final StockValue valuation;
    private final MarketMakers makers;
    private final SeededRandom random;
    private final double burstsPerSecond;
    private final double step;
    private final double large;
    private final double noise;
    private final double trend;

    private int provoked;
    private int attracted;
    /** The orders of the present burst so far, or 0 between two bursts. */
    private int sent;

    private int side;
    private int partsLeft;
    private int largeSide;
    private double average;
    /** The next step of the value, which informed traders know. */
    private double nextStep;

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
        burstsPerSecond = stock.activity() / MEAN_BURST;
        step = stock.volatility() * 1e-4 * Math.sqrt(VARIANCE_SHARE / (60 * burstsPerSecond));
        large = mix.large() / mix.weights();
        noise = mix.noise() / mix.weights();
        trend = mix.trend() / mix.weights();
        average = venue.lastPrice;
        attract(ATTRACTED * DayShape.MIDDAY);
    }

    /** Provokes about this many orders within seconds. */
    void excite(double orders) {
        provoked = Math.min(provoked + (int) (orders / MEAN_BURST + random.uniform()), MAX_PROVOKED);
    }

    /** Adds this many times the usual activity, which fades within some minutes. */
    void attract(double attention) {
        double usual = burstsPerSecond * ATTRACTED_SECONDS;
        attracted = (int) Math.min(attracted + attention * usual + random.uniform(), 1 + MAX_ATTENTION * usual);
    }

    /** The microseconds until the next order. */
    long delay(Economy economy) {
        if (sent == 0) {
            return random.delay(rate(economy));
        }
        double chance = random.uniform();
        double doublings = MAX_DOUBLINGS * chance * chance * chance * chance;
        double pause = (1_000 << (int) doublings) * (1 + doublings % 1);
        // In a very busy stock, a burst must not hold up the next ones.
        return 1 + (long) Math.min(pause, 1e5 / rate(economy));
    }

    private double rate(Economy economy) {
        return burstsPerSecond * (1 - PROVOKED - ATTRACTED) * economy.tradingPace()
                + economy.speed() * (provoked / PROVOKED_SECONDS + attracted / ATTRACTED_SECONDS);
    }

    /**
     * Chooses the side of the next order. If that begins a burst, the value takes its step.
     *
     * @param forced the side that large traders have to take in a crash or a squeeze, otherwise 0
     */
    void decide(Economy economy, int forced) {
        if (sent > 0) {
            side = random.uniform() < CHANGE_OF_SIDE ? -side : side;
            return;
        }
        double cause = random.uniform() * rate(economy) / economy.speed() - provoked / PROVOKED_SECONDS;
        provoked += (random.uniform() < PROVOKED ? 1 : 0) - (cause < 0 ? 1 : 0);
        attracted +=
                (random.uniform() < ATTRACTED ? 1 : 0) - (cause >= 0 && cause < attracted / ATTRACTED_SECONDS ? 1 : 0);
        valuation.move(nextStep);
        nextStep = step * random.normal();
        average += TREND_MEMORY * (makers.centre() - average);

        double who = random.uniform();
        if (who <= large) {
            side = forced != 0 ? forced : continueLargeOrder();
        } else if (who <= large + noise) {
            side = random.sign(LEANING * makers.load());
        } else {
            side = random.sign(Math.signum(who <= large + noise + trend ? makers.centre() - average : nextStep));
        }
    }

    /**
     * The number of parts has a heavy tail, which gives the sides of orders their long memory. Traders without a view
     * lean towards the side on which the makers' inventory has made the price better, and so take it over.
     */
    private int continueLargeOrder() {
        if (partsLeft == 0) {
            double chance = random.uniform();
            partsLeft = (int) Math.min(MAX_PARTS, MIN_PARTS / StrictMath.cbrt(chance * chance));
            largeSide = random.sign(LEANING * makers.load());
        }
        partsLeft--;
        return largeSide;
    }

    /** Sends the order that was decided on. Most orders take only what the best price offers. */
    void trade(FlowCommands commands, boolean mayGoOn) {
        send(commands, side, size());
        sent++;
        sent = random.uniform() < Math.min(MAX_GOING_ON, sent / (sent + BURST_END)) && mayGoOn ? sent : 0;
    }

    /** Sends an immediate-or-cancel order. The side is 1 to buy, and -1 to sell. */
    void send(FlowCommands commands, int side, long lots) {
        long limit = makers.best(-side) + (lots < SWEEPING_SIZE * stock.orderSize() ? 0 : side * makers.unitTicks());
        long own = makers.best(side);
        long allowed = venue.collar(side, side > 0 ? Math.max(venue.lastPrice, own) : Math.min(venue.lastPrice, own));
        long price = venue.valid(side, side > 0 ? Math.min(limit, allowed) : Math.max(limit, allowed));
        if (price > 0) {
            venue.place(commands, venue.takerAccount(side), side, price, lots, TimeInForce.IOC);
        }
    }

    /** Odd lots, round lots, and now and then a block. */
    private long size() {
        double kind = random.uniform();
        double within = random.uniform();
        double size = kind < 0.1
                ? within
                : kind < 0.55
                        ? 1
                        : kind < 0.85
                                ? 1 + Math.ceil(2 * within)
                                : kind < 0.99 ? 3 + Math.ceil(4 * within) : 10 + Math.ceil(15 * within);
        return stock.instrument().whole(Math.max(1, (long) (size * stock.orderSize())));
    }

    /** Sends a buy and a sell that meet near the centre, so that an auction has a price. */
    void joinAuction(FlowCommands commands) {
        double usual = stock.orderSize() * (1 + 100 * stock.activity());
        long lots = stock.instrument().whole((long) Math.ceil(usual * random.between(0.5, 1.5)));
        for (int each = 1; each >= -1; each -= 2) {
            long price = venue.valid(each, makers.best(-each));
            if (price > 0) {
                int account = venue.account(each > 0 ? CrowdVenue.MAKERS : CrowdVenue.MAKERS + 1);
                venue.place(commands, account, each, price, lots, TimeInForce.GFA);
            }
        }
    }

    /** Applies a split, a dividend or a finer tick. */
    void rescale(double factor) {
        average *= factor;
    }
}
