package dev.bourse.simulator.crowd;

import dev.bourse.simulator.crowd.MarketSample.Statistic;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.stream.DoubleStream;

/**
 * The ten best levels of a book between two times in milliseconds: its shape once a second, and each order that enters
 * or leaves them. An order that moves is cancelled and placed again. A side is 1 for bids and -1 for asks.
 */
final class SampledBook {
    private static final int LEVELS = 10;

    private record BookOrder(long id, long time, int side, long price, double size) {}

    private final MarketSample sample;
    private final long from;
    private final long to;
    private final Map<Long, BookOrder> orders = new HashMap<>();
    private final NavigableMap<Long, List<BookOrder>> bids = new TreeMap<>(Comparator.reverseOrder());
    private final NavigableMap<Long, List<BookOrder>> asks = new TreeMap<>();
    private final DoubleStream.Builder depths = DoubleStream.builder();
    private final DoubleStream.Builder sizes = DoubleStream.builder();
    private final DoubleStream.Builder pauses = DoubleStream.builder();
    private long nextLook;
    private long changed;

    SampledBook(MarketSample sample, long from, long to) {
        this.sample = sample;
        this.from = from;
        this.to = to;
        nextLook = from;
        changed = from;
    }

    void rest(long time, long id, int side, long price, double size) {
        cancel(time, id);
        BookOrder order = new BookOrder(id, time, side, price, size);
        if (counts(time, order, Statistic.NEW_LEVEL)) {
            sample.measure(Statistic.NEW_DISTANCE, 1e4 * side * Math.log(middle() / price), 0.25);
            sizes.add(size);
        }
        add(order);
    }

    void cancel(long time, long id) {
        lookUntil(time);
        BookOrder order = orders.get(id);
        if (order != null && counts(time, order, Statistic.CANCEL_LEVEL)) {
            sample.measure(Statistic.LIFETIME, (double) (time - order.time), 1);
        }
        resize(time, id, 0);
    }

    /** An order has traded, or was reduced in its place. */
    void resize(long time, long id, double size) {
        lookUntil(time);
        BookOrder order = orders.get(id);
        if (order != null) {
            remove(order);
            if (size > 0) {
                add(new BookOrder(id, order.time, order.side, order.price, size));
            }
        }
    }

    private void remove(BookOrder order) {
        orders.remove(order.id);
        levels(order.side).computeIfPresent(order.price, (_, queue) -> {
            queue.remove(order);
            return queue.isEmpty() ? null : queue;
        });
    }

    /** Adds the statistics that need the whole sample. */
    void end() {
        sample.measureRelative(Statistic.DEPTH, depths.build().toArray(), 1.0 / 8);
        sample.measureRelative(Statistic.RESTING_SIZE, sizes.build().toArray(), 1.0 / 16);
        sample.measureRelative(Statistic.MESSAGE_PAUSE, pauses.build().toArray(), 1.0 / 16);
    }

    private void add(BookOrder order) {
        orders.put(order.id, order);
        levels(order.side).computeIfAbsent(order.price, _ -> new ArrayList<>()).add(order);
    }

    private NavigableMap<Long, List<BookOrder>> levels(int side) {
        return side > 0 ? bids : asks;
    }

    private boolean isSound() {
        return !bids.isEmpty() && !asks.isEmpty() && bids.firstKey() < asks.firstKey();
    }

    private double middle() {
        return (bids.firstKey() + asks.firstKey()) / 2.0;
    }

    private boolean counts(long time, BookOrder order, Statistic ofLevel) {
        if (time < from || time >= to || !isSound()) {
            return false;
        }
        long level = levels(order.side).keySet().stream()
                .limit(LEVELS)
                .filter(price -> order.side * (price - order.price) > 0)
                .count();
        if (level < LEVELS) {
            sample.count(ofLevel, level);
            pauses.add((double) (time - changed));
            changed = time;
        }
        return level < LEVELS;
    }

    private void lookUntil(long time) {
        for (; nextLook < Math.min(time, to); nextLook += 1_000) {
            dropStaleOrders();
            if (isSound()) {
                sample.measure(Statistic.SPREAD, (double) (asks.firstKey() - bids.firstKey()), 1);
                double bid = look(bids);
                double ask = look(asks);
                sample.count(Statistic.IMBALANCE, (long) (10 * Math.abs(bid - ask) / (bid + ask)));
            }
        }
    }

    /** A recording lacks some deletions. Of two orders that cross, the older one is gone. */
    private void dropStaleOrders() {
        while (!bids.isEmpty() && !asks.isEmpty() && !isSound()) {
            BookOrder bid = bids.firstEntry().getValue().getFirst();
            BookOrder ask = asks.firstEntry().getValue().getFirst();
            remove(bid.time < ask.time ? bid : ask);
        }
    }

    /** Returns the size at the best price. */
    private double look(NavigableMap<Long, List<BookOrder>> levels) {
        List<List<BookOrder>> best = levels.values().stream().limit(LEVELS).toList();
        double[] volumes = best.stream()
                .mapToDouble(
                        queue -> queue.stream().mapToDouble(BookOrder::size).sum())
                .toArray();
        for (int level = 1; level < best.size(); level++) {
            long gap = best.get(level).getFirst().price - best.get(level - 1).getFirst().price;
            sample.measure(Statistic.LEVEL_GAP, (double) Math.abs(gap), 1);
        }
        double depth = DoubleStream.of(volumes).sum();
        depths.add(depth);
        sample.measure(Statistic.BEST_SHARE, volumes[0] / depth, 1.0 / 128);
        sample.measure(Statistic.QUEUE, best.getFirst().size(), 1);
        return volumes[0];
    }
}
