package dev.bourse.marketdata.trade;

import dev.bourse.exchange.state.Adjustment;
import dev.bourse.market.snapshot.Snapshot;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;

/**
 * The traded volume at each price since the last end of a trading day. If a day has more than {@link #MAX_PRICES}
 * prices, a new one replaces the one that is farthest from it. One thread.
 */
public final class VolumeProfile {
    /** Bounds the memory of an instrument and the size of a response. */
    public static final int MAX_PRICES = 2_048;

    private static final int FIRST_CAPACITY = 16;

    /** Ascending. */
    private long[] prices = new long[FIRST_CAPACITY];

    private long[] volumes = new long[FIRST_CAPACITY];
    private int size;
    private long lastMatchId;
    private boolean complete = true;

    /**
     * The volume at one price.
     *
     * @param price in ticks
     * @param volume in lots
     */
    public record Level(long price, long volume) {}

    /**
     * The profile at one moment.
     *
     * @param levels lowest price first
     * @param lastMatchId the newest trade that was counted, also on an earlier day, or 0
     * @param complete whether it has all trades of the day
     */
    public record Copy(List<Level> levels, long lastMatchId, boolean complete) {}

    /** Adds a trade. */
    public void trade(long matchId, long price, long quantity) {
        lastMatchId = matchId;
        add(price, quantity);
    }

    /** Follows an amendment of one of the day's trades. */
    public void amend(AmendedTrade amended) {
        int at = Arrays.binarySearch(prices, 0, size, amended.oldPrice());
        if (at >= 0) {
            volumes[at] -= amended.oldQuantity();
            if (volumes[at] <= 0) {
                remove(at);
            }
        }
        if (!amended.cancels()) {
            add(amended.price(), amended.quantity());
        }
    }

    /** Converts the prices to ticks that are finer by a factor. */
    public void refine(long factor) {
        for (int at = 0; at < size; at++) {
            prices[at] *= factor;
        }
    }

    /** Converts prices and volumes into new shares. Prices that become equal are joined. */
    public void split(Adjustment adjustment) {
        List<Level> before = copy().levels();
        size = 0;
        before.forEach(level -> add(adjustment.pastPrice(level.price), adjustment.quantityUp(level.volume)));
    }

    /** Notes that the day may have had trades that were not added. */
    public void markIncomplete() {
        complete = false;
    }

    /** Ends the day and forgets its volumes. */
    public void endDay() {
        size = 0;
        complete = true;
    }

    /** An immutable copy of the profile. */
    public Copy copy() {
        return new Copy(
                IntStream.range(0, size)
                        .mapToObj(at -> new Level(prices[at], volumes[at]))
                        .toList(),
                lastMatchId,
                complete);
    }

    /** Saves or loads the profile. */
    public void transfer(Snapshot snapshot) {
        lastMatchId = snapshot.number("last match of the profile", lastMatchId);
        complete = snapshot.flag("complete profile", complete);
        size = snapshot.integer("prices of the profile", size, 0, MAX_PRICES);
        reserve(size);
        snapshot.numbers("price of the profile", prices, 0, size);
        snapshot.numbers("volume of the profile", volumes, 0, size);
    }

    private void add(long price, long quantity) {
        int at = Arrays.binarySearch(prices, 0, size, price);
        if (at >= 0) {
            volumes[at] += quantity;
        } else if (size == MAX_PRICES) {
            complete = false;
            remove(price - prices[0] > prices[size - 1] - price ? 0 : size - 1);
            add(price, quantity);
        } else {
            insert(-at - 1, price, quantity);
        }
    }

    private void insert(int at, long price, long quantity) {
        reserve(size + 1);
        System.arraycopy(prices, at, prices, at + 1, size - at);
        System.arraycopy(volumes, at, volumes, at + 1, size - at);
        prices[at] = price;
        volumes[at] = quantity;
        size++;
    }

    private void remove(int at) {
        size--;
        System.arraycopy(prices, at + 1, prices, at, size - at);
        System.arraycopy(volumes, at + 1, volumes, at, size - at);
    }

    private void reserve(int count) {
        if (count > prices.length) {
            prices = Arrays.copyOf(prices, Math.min(MAX_PRICES, 2 * count));
            volumes = Arrays.copyOf(volumes, prices.length);
        }
    }
}
