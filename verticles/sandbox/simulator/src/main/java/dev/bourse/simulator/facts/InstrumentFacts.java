package dev.bourse.simulator.facts;

import java.util.concurrent.TimeUnit;

/**
 * Computes the stylized facts of one instrument from its trades, in constant memory. Trades of one millisecond are one
 * order. A return is that of the last price, and none spans a night, a halt or an auction. Times are microseconds since
 * 1970, and never go back.
 */
public final class InstrumentFacts {
    private static final long INTERVAL = TimeUnit.SECONDS.toMicros(10);
    private static final long MINUTE = TimeUnit.MINUTES.toMicros(1);
    private static final long HALF_HOUR = TimeUnit.MINUTES.toMicros(30);

    private final RunningSeries returns = new RunningSeries();
    private final RunningSeries absoluteReturns = new RunningSeries();
    private final RunningSeries minuteReturns = new RunningSeries();
    private final RunningSeries signs = new RunningSeries();
    private final RunningSeries counts = new RunningSeries();

    private boolean trading;
    private long intervalEnd;
    private long open;
    private long midday;
    private long lastMillisecond = Long.MIN_VALUE;
    private long ordersInInterval;
    private long price;
    private long intervalPrice;
    private long minutePrice;
    private double openingVolume;
    private double middayVolume;
    private long messages;

    /** Facts without a trade. */
    public InstrumentFacts() {}

    /** Continuous trading begins or goes on, on a day with these hours. */
    public void resume(long time, long dayOpen, long dayClose) {
        pause(time);
        trading = true;
        intervalEnd = (Math.floorDiv(time, INTERVAL) + 1) * INTERVAL;
        open = dayOpen;
        midday = dayOpen + (dayClose - dayOpen - HALF_HOUR) / 2;
    }

    /** Continuous trading ends. */
    public void pause(long time) {
        closeIntervals(time);
        trading = false;
        ordersInInterval = 0;
        price = 0;
        intervalPrice = 0;
        minutePrice = 0;
        absoluteReturns.interrupt();
        signs.interrupt();
    }

    /** Whether trading is continuous. */
    public boolean isTrading() {
        return trading;
    }

    /** Counts a message that places, changes or cancels an order. */
    public void message() {
        messages += trading ? 1 : 0;
    }

    /** Takes a trade with its price in ticks, and whether the aggressor has bought. */
    public void trade(long time, long ticks, long lots, boolean bought) {
        if (!trading) {
            return;
        }
        closeIntervals(time);
        if (Math.floorDiv(time, 1_000) != lastMillisecond) {
            lastMillisecond = Math.floorDiv(time, 1_000);
            ordersInInterval++;
            signs.add(bought ? 1 : -1);
        }
        price = ticks;
        openingVolume += time < open + HALF_HOUR ? lots : 0;
        middayVolume += time >= midday && time < midday + HALF_HOUR ? lots : 0;
    }

    private void closeIntervals(long time) {
        for (; trading && intervalEnd <= time; intervalEnd += INTERVAL) {
            counts.add((double) ordersInInterval);
            ordersInInterval = 0;
            if (intervalPrice > 0) {
                returns.add(basisPointsSince(intervalPrice));
                absoluteReturns.add(Math.abs(basisPointsSince(intervalPrice)));
            }
            intervalPrice = price;
            if (intervalEnd % MINUTE == 0) {
                if (minutePrice > 0) {
                    minuteReturns.add(basisPointsSince(minutePrice));
                }
                minutePrice = price;
            }
        }
    }

    private double basisPointsSince(long earlier) {
        return price == earlier ? 0 : 1e4 * StrictMath.log((double) price / earlier);
    }

    /** The number of aggressive orders. */
    public long orders() {
        return signs.count();
    }

    /** The value of a fact so far. It is not finite if there were too few trades. */
    public double value(StylizedFact fact) {
        return switch (fact) {
            case KURTOSIS -> returns.excessKurtosis();
            case VOLATILITY_CLUSTERING -> absoluteReturns.autocorrelation();
            case SIGN_MEMORY -> signs.autocorrelation();
            case BURSTINESS -> counts.variance() / counts.mean();
            case OPENING_VOLUME -> openingVolume / middayVolume;
            case TRADING_MESSAGES_PERCENT -> 100.0 * orders() / messages;
            case MINUTE_DEVIATION_BPS -> Math.sqrt(minuteReturns.variance());
        };
    }
}
