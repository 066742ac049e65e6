package dev.bourse.files.replay;

import dev.bourse.market.replay.BookEvent.Status;
import dev.bourse.market.replay.BookEvent.StatusChange;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

/**
 * When the venue traded each symbol. The files can tell that in any order, since Databento has the statuses in a file
 * of their own. If none tells it, a crossed book shows that the venue did not match.
 */
final class VenueStatuses {
    private static final int NAMED_SYMBOLS = 3;

    private final Map<String, NavigableMap<Long, Status>> told = new HashMap<>();
    private final Map<String, NavigableMap<Long, Status>> inferred = new HashMap<>();
    private final Map<String, Long> lastTrades = new HashMap<>();
    private final List<String> notes = new ArrayList<>();
    private int count;

    /** A file says that the symbol has a status from a time on. */
    void tell(String symbol, long time, Status status) {
        put(told, symbol, time, status);
    }

    /**
     * The book is crossed. Nothing says when the venue stopped matching, so it counts as stopped from its last trade
     * until its next one.
     */
    void crossed(String symbol) {
        put(inferred, symbol, lastTrades.getOrDefault(symbol, -1L) + 1, Status.PRE_OPEN);
    }

    void traded(String symbol, long time) {
        lastTrades.put(symbol, time);
        NavigableMap<Long, Status> changes = inferred.get(symbol);
        if (changes != null && changes.lastEntry().getValue() != Status.CONTINUOUS) {
            put(inferred, symbol, Math.max(time, changes.lastKey()), Status.CONTINUOUS);
        }
    }

    private void put(Map<String, NavigableMap<Long, Status>> into, String symbol, long time, Status status) {
        if (into.computeIfAbsent(symbol, _ -> new TreeMap<>()).put(time, status) == null
                && ++count > ShadowMarket.MAX_ORDERS) {
            throw new IllegalArgumentException("the recording has more than " + ShadowMarket.MAX_ORDERS
                    + " trading status changes. Choose fewer instruments with --symbols");
        }
    }

    /**
     * The status of a symbol just before the first time, and its changes up to the last time. Empty if it trades
     * throughout.
     */
    List<StatusChange> of(String symbol, int instrument, long first, long last) {
        NavigableMap<Long, Status> all = told.getOrDefault(symbol, inferred.get(symbol));
        if (all == null) {
            return List.of();
        }
        Status earliest = all.firstEntry().getValue();
        boolean opens = told.containsKey(symbol) && (earliest == Status.CONTINUOUS || earliest == Status.PRE_OPEN);
        Status before = opens ? Status.CLOSED : Status.CONTINUOUS;
        Status start = all.firstKey() <= first ? all.floorEntry(first).getValue() : before;
        List<StatusChange> changes = new ArrayList<>(List.of(new StatusChange(first - 1, instrument, start)));
        all.subMap(first, false, last, true).forEach((time, status) -> {
            if (status != changes.getLast().status()) {
                changes.add(new StatusChange(time, instrument, status));
            }
        });
        if (changes.size() == 1 && start == Status.CONTINUOUS) {
            return List.of();
        }
        if (notes.size() < NAMED_SYMBOLS) {
            notes.add(describe(symbol, changes));
        }
        return changes;
    }

    private String describe(String symbol, List<StatusChange> changes) {
        String start = changes.getFirst().status() == Status.CONTINUOUS
                ? " stops trading at " + ShadowMarket.text(changes.get(1).time())
                : changes.stream()
                        .filter(change -> change.status() == Status.CONTINUOUS)
                        .map(change -> " opens at " + ShadowMarket.text(change.time()))
                        .findFirst()
                        .orElse(" never opens");
        return symbol + start + (told.containsKey(symbol) ? "." : ", as its crossed book shows.");
    }

    /** The first change of the first few symbols. */
    List<String> notes() {
        return notes;
    }
}
