package dev.bourse.platform.http.limit;

import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.SequencedSet;
import java.util.TreeMap;
import java.util.function.BiConsumer;

/**
 * A bounded table of open connections, with a share for each {@link Party}. It never refuses a new connection, because
 * that would let those who came first keep everybody else out, and a newcomer cannot show who it is before it has a
 * connection. It evicts instead: the least recently used connection of a party that is above its share, or of the party
 * that has the most if the table is full. Thread-safe.
 *
 * @param <C> type of the connections, with {@code equals} and {@code hashCode}
 */
public final class Connections<C> {
    /** Anonymous connections are evicted before those of users as long as they fill more than 1/8 of the table. */
    private static final int PART_OF_STRANGERS = 8;

    private final int capacity;
    private final int share;
    private final BiConsumer<C, Limit> evict;
    private final Map<C, Party> parties = new HashMap<>();
    private final Ranking anonymous = new Ranking();
    private final Ranking named = new Ranking();

    /** The limit that caused an eviction. */
    public enum Limit {
        CAPACITY,
        SHARE
    }

    /**
     * @param capacity connections of all parties
     * @param share connections of one party
     * @param evict closes a connection, which is no longer in the table
     */
    public Connections(int capacity, int share, BiConsumer<C, Limit> evict) {
        this.capacity = capacity;
        this.share = share;
        this.evict = evict;
    }

    /** Adds a connection, or notes that it was just used, possibly by another party than before. */
    public synchronized void put(C connection, Party party) {
        if (party.equals(parties.get(connection))) {
            touch(connection);
            return;
        }
        Ranking ranking = rankingOf(party);
        remove(connection);
        if (ranking.count(party) >= share) {
            evict(ranking.of(party).getFirst(), Limit.SHARE);
        } else if (parties.size() >= capacity) {
            boolean ofStrangers = anonymous.size > capacity / PART_OF_STRANGERS || named.size == 0;
            evict((ofStrangers ? anonymous : named).oldestOfLargest(), Limit.CAPACITY);
        }
        parties.put(connection, party);
        ranking.add(party, connection);
    }

    /** Notes that a connection of the table was just used. */
    public synchronized void touch(C connection) {
        Party party = parties.get(connection);
        if (party != null) {
            rankingOf(party).of(party).addLast(connection);
        }
    }

    /** Removes a connection if it is in the table. */
    public synchronized void remove(C connection) {
        Party party = parties.remove(connection);
        if (party != null) {
            rankingOf(party).remove(party, connection);
        }
    }

    /** Returns true if a connection was added, and neither removed nor evicted. */
    public synchronized boolean contains(C connection) {
        return parties.containsKey(connection);
    }

    /** The number of connections. */
    public synchronized int size() {
        return parties.size();
    }

    private void evict(C connection, Limit limit) {
        remove(connection);
        evict.accept(connection, limit);
    }

    private Ranking rankingOf(Party party) {
        return party instanceof Party.Named ? named : anonymous;
    }

    /** Parties by the number of their connections, so that a flood does not cause a search for each eviction. */
    private final class Ranking {
        private final Map<Party, SequencedSet<C>> connections = new HashMap<>();
        private final NavigableMap<Integer, SequencedSet<Party>> byCount = new TreeMap<>();
        private int size;

        SequencedSet<C> of(Party party) {
            return Objects.requireNonNull(connections.get(party));
        }

        int count(Party party) {
            SequencedSet<C> own = connections.get(party);
            return own == null ? 0 : own.size();
        }

        C oldestOfLargest() {
            return of(byCount.lastEntry().getValue().getFirst()).getFirst();
        }

        void add(Party party, C connection) {
            connections.computeIfAbsent(party, first -> new LinkedHashSet<>()).add(connection);
            rank(party, 1);
        }

        void remove(Party party, C connection) {
            of(party).remove(connection);
            rank(party, -1);
        }

        private void rank(Party party, int change) {
            size += change;
            int count = count(party);
            byCount.computeIfPresent(count - change, (before, peers) -> {
                peers.remove(party);
                return peers.isEmpty() ? null : peers;
            });
            if (count == 0) {
                connections.remove(party);
            } else {
                byCount.computeIfAbsent(count, first -> new LinkedHashSet<>()).add(party);
            }
        }
    }
}
