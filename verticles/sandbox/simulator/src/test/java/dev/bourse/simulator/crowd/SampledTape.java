package dev.bourse.simulator.crowd;

import dev.bourse.simulator.crowd.MarketSample.Statistic;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.stream.IntStream;

/**
 * The trades of one stock from 9:30 to 16:00, read as a tape of 2013 shows them: without odd lots and without sides.
 * Trades of one millisecond are one order, and its side is that of the last change of the price.
 */
final class SampledTape {
    static final long SESSION_MILLIS = 390 * 60_000;

    private static final int ROUND_LOT = 100;

    private record TapeOrder(long time, long before, long first, long last, long shares, int trades, int side) {}

    private final MarketSample sample;
    private final List<TapeOrder> orders = new ArrayList<>();
    private final NavigableMap<Long, Long> prices = new TreeMap<>();

    SampledTape(MarketSample sample) {
        this.sample = sample;
    }

    /** @param time milliseconds since the opening */
    void trade(long time, long cents, long shares) {
        if (time < 0 || time >= SESSION_MILLIS || shares < ROUND_LOT) {
            return;
        }
        sample.count(Statistic.LAST_DIGIT, cents % 10);
        sample.measure(Statistic.TRADE_SIZE, (double) shares, ROUND_LOT);
        prices.put(time, cents);
        TapeOrder latest = orders.isEmpty() ? new TapeOrder(-1, cents, cents, cents, 0, 0, 1) : orders.getLast();
        int side = cents == latest.last ? latest.side : Long.signum(cents - latest.last);
        if (latest.time == time) {
            orders.removeLast();
            orders.add(new TapeOrder(
                    time, latest.before, latest.first, cents, latest.shares + shares, latest.trades + 1, side));
        } else {
            orders.add(new TapeOrder(time, latest.last, cents, cents, shares, 1, side));
        }
    }

    /** The share of the orders that come within 10 ms of the one before. */
    double quickShare() {
        return Arrays.stream(pauses()).filter(pause -> pause <= 10).count() / (orders.size() - 1.0);
    }

    /** The share of the trades at multiples of five cents. */
    double roundShare() {
        return sample.share(Statistic.LAST_DIGIT, 0) + sample.share(Statistic.LAST_DIGIT, 5);
    }

    private double[] pauses() {
        return IntStream.range(1, orders.size())
                .mapToDouble(index -> (double) (orders.get(index).time - orders.get(index - 1).time))
                .toArray();
    }

    /** Adds the statistics that need the whole day. */
    void end() {
        Arrays.stream(pauses()).forEach(pause -> sample.measure(Statistic.PAUSE, pause, 1));
        sample.measureRelative(Statistic.RELATIVE_PAUSE, pauses(), 1.0 / 256);
        long large = orders.stream().mapToLong(TapeOrder::shares).sorted().toArray()[orders.size() * 19 / 20];
        double[] counts = new double[(int) (SESSION_MILLIS / 10_000)];
        double[] volumes = new double[counts.length / 6];
        int run = 0;
        for (TapeOrder order : orders) {
            counts[(int) (order.time / 10_000)]++;
            volumes[(int) (order.time / 60_000)] += (double) order.shares;
            measure(order, large);
            if (run * order.side < 0) {
                sample.measure(Statistic.RUN, Math.abs(run), 1);
                run = 0;
            }
            run += order.side;
        }
        sample.measureRelative(Statistic.ORDERS_IN_10S, counts, 1.0 / 8);
        sample.measureRelative(Statistic.MINUTE_VOLUME, volumes, 1.0 / 8);
        double[] returns = returns(10_000);
        double deviation = Math.sqrt(
                Arrays.stream(returns).map(each -> each * each).average().orElseThrow());
        Arrays.stream(returns).forEach(each -> sample.measure(Statistic.RETURN_10S, Math.abs(each) / deviation, 0.25));
        Arrays.stream(returns(60_000)).forEach(each -> sample.measure(Statistic.RETURN_1M, Math.abs(each), 1));
    }

    private void measure(TapeOrder order, long large) {
        sample.measure(Statistic.ORDER_SIZE, (double) order.shares, ROUND_LOT);
        sample.measure(Statistic.TRADES_OF_ORDER, order.trades, 1);
        sample.measure(Statistic.SWEEP, (double) Math.abs(order.last - order.first), 1);
        sample.measure(Statistic.PRICE_STEP, (double) Math.abs(order.first - order.before), 1);
        sample.measure(Statistic.RESPONSE_1S, response(order, 1_000), 1);
        sample.measure(Statistic.RESPONSE_10S, response(order, 10_000), 1);
        sample.measure(Statistic.RESPONSE_1M, response(order, 60_000), 1);
        if (order.shares >= large) {
            sample.measure(Statistic.LARGE_RESPONSE, response(order, 10_000), 1);
        }
    }

    /** In basis points, from the price before the order and in its direction. */
    private double response(TapeOrder order, long millis) {
        return order.side * 1e4 * Math.log(priceAt(order.time + millis) / (double) order.before);
    }

    private double[] returns(long millis) {
        return IntStream.range(0, (int) (SESSION_MILLIS / millis))
                .mapToDouble(step -> 1e4 * Math.log(priceAt((step + 1) * millis) / priceAt(step * millis)))
                .toArray();
    }

    private double priceAt(long time) {
        return prices.floorEntry(Math.max(time, prices.firstKey())).getValue().doubleValue();
    }
}
