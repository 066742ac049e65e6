package dev.bourse.data.venue;

import dev.bourse.data.venue.VenueEvent.Checksum;
import dev.bourse.data.venue.VenueEvent.Level;
import dev.bourse.data.venue.VenueEvent.Levels;
import dev.bourse.data.venue.VenueEvent.Numbered;
import java.math.BigDecimal;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * A copy of a venue's order book by price level. It is valid from a snapshot until a change is missed. Used by one
 * thread.
 */
public final class VenueBook {
    /** The number of levels on each side that are known to be complete. */
    public static final int DEPTH = 100;

    /** Levels of each side in a requested snapshot. */
    static final int SNAPSHOT_DEPTH = 1_000;

    private static final int MAX_LEVELS = 200_000;
    private static final int MAX_EARLY_CHANGES = 1_000;

    /** A book that stays crossed for this many changes has a level that no longer exists. */
    private static final int MAX_CROSSED = 100;

    private final Side bids = new Side(Comparator.reverseOrder());
    private final Side asks = new Side(Comparator.naturalOrder());

    /** Numbered changes that wait for a snapshot. */
    private final ArrayDeque<Levels> early = new ArrayDeque<>();

    private boolean valid;
    private long number;
    private long time;
    private int crossed;

    /** Whether the levels are those of the venue. */
    public boolean isValid() {
        return valid;
    }

    /** Time of the last change in milliseconds since 1970, 0 if it is unknown. */
    public long time() {
        return time;
    }

    /** The highest bids, best first. */
    public List<Level> bids(int depth) {
        return bids.best(depth);
    }

    /** The lowest asks, best first. */
    public List<Level> asks(int depth) {
        return asks.best(depth);
    }

    boolean isCrossed() {
        return !bids.levels.isEmpty()
                && !asks.levels.isEmpty()
                && bids.levels.firstKey().compareTo(asks.levels.firstKey()) >= 0;
    }

    /** Waits for the next snapshot. */
    void invalidate() {
        valid = false;
        early.clear();
    }

    /** Applies a snapshot or a change. Returns the reason if this makes the book invalid. */
    Optional<String> apply(Levels levels) {
        Optional<String> fault = Optional.empty();
        if (levels.snapshot()) {
            return restart(levels);
        }
        if (valid) {
            fault = change(levels);
            valid = fault.isEmpty();
        }
        if (!valid && levels.check() instanceof Numbered) {
            if (early.size() == MAX_EARLY_CHANGES) {
                early.remove();
            }
            early.add(levels);
        }
        return fault;
    }

    private Optional<String> restart(Levels snapshot) {
        bids.restart(snapshot.bids(), snapshot.check() instanceof Numbered);
        asks.restart(snapshot.asks(), snapshot.check() instanceof Numbered);
        number = -1;
        crossed = 0;
        Optional<String> fault = change(snapshot);
        while (fault.isEmpty() && !early.isEmpty()) {
            fault = change(early.element());
            if (fault.isEmpty()) {
                early.remove();
            }
        }
        valid = fault.isEmpty();
        return fault;
    }

    private Optional<String> change(Levels levels) {
        if (levels.check() instanceof Numbered(long first, long last)) {
            if (last <= number) {
                return Optional.empty();
            }
            if (first > number + 1) {
                return Optional.of("order book updates " + (number + 1) + " to " + (first - 1) + " are missing");
            }
            number = last;
        }
        int depth = levels.check() instanceof Checksum checksum ? checksum.depth() : MAX_LEVELS;
        bids.set(levels.bids(), depth);
        asks.set(levels.asks(), depth);
        time = Math.max(time, levels.time());
        crossed = isCrossed() ? crossed + 1 : 0;
        if (levels.check() instanceof Checksum checksum) {
            return checksum.matches().test(this) ? Optional.empty() : Optional.of("order book checksum mismatch");
        }
        if (bids.isExhausted() || asks.isExhausted()) {
            return Optional.of("prices have left the range of the snapshot");
        }
        return crossed > MAX_CROSSED ? Optional.of("the order book is still crossed") : Optional.empty();
    }

    private static final class Side {
        private final Comparator<BigDecimal> bestFirst;
        private final NavigableMap<BigDecimal, Level> levels;

        /** The worst price of a snapshot that was cut off. Levels beyond it are unknown. */
        private @Nullable BigDecimal horizon;

        Side(Comparator<BigDecimal> bestFirst) {
            this.bestFirst = bestFirst;
            this.levels = new TreeMap<>(bestFirst);
        }

        void restart(List<Level> snapshot, boolean limited) {
            levels.clear();
            horizon = limited && snapshot.size() >= SNAPSHOT_DEPTH
                    ? snapshot.getLast().price()
                    : null;
        }

        void set(List<Level> changes, int depth) {
            for (Level level : changes) {
                if (level.size().signum() <= 0) {
                    levels.remove(level.price());
                } else if (horizon == null || bestFirst.compare(level.price(), horizon) <= 0) {
                    levels.put(level.price(), level);
                }
            }
            while (levels.size() > depth) {
                levels.pollLastEntry();
            }
        }

        boolean isExhausted() {
            return horizon != null && levels.size() < DEPTH;
        }

        List<Level> best(int depth) {
            return levels.values().stream().limit(depth).toList();
        }
    }
}
