package dev.bourse.exchange.session;

import dev.bourse.exchange.envelope.Refusal;
import dev.bourse.market.snapshot.Snapshot;
import java.util.Comparator;
import org.agrona.collections.Long2ObjectHashMap;
import org.jspecify.annotations.Nullable;

/**
 * The records of clients by their id, at most {@value #MAX_CLIENTS}. When a new client exceeds this number, all clients
 * that have sent nothing for ten minutes of the log's time are removed. The records are the same on every replica and
 * are part of the snapshot. Not thread-safe.
 */
final class ClientRecords {
    /** Maximum number of clients. */
    static final int MAX_CLIENTS = 1_024;
    /** Maximum number of commands from the first one whose answer the client has not acknowledged. */
    static final int WINDOW = 8_192;
    /** Time in microseconds after which a silent client can be removed. */
    static final long IDLE_MICROS = 600_000_000L;

    private final Long2ObjectHashMap<ClientRecord> byId = new Long2ObjectHashMap<>();

    /** Returns why a batch is rejected, or {@link Refusal#NULL_VAL}. Changes nothing. */
    Refusal check(long clientId, long sessionId, long first, long answeredBelow, int commands, long now) {
        if (clientId == 0 || first < 1 || answeredBelow < 1 || commands < 0) {
            return Refusal.MALFORMED;
        }
        ClientRecord client = byId.get(clientId);
        if (client == null) {
            if (first != 1 || answeredBelow != 1) {
                return Refusal.UNKNOWN_CLIENT;
            }
            if (byId.size() >= MAX_CLIENTS && byId.values().stream().noneMatch(each -> isIdle(each, now))) {
                return Refusal.TOO_MANY_CLIENTS;
            }
            return commands > WINDOW ? Refusal.WINDOW_EXCEEDED : Refusal.NULL_VAL;
        }
        if (sessionId < client.sessionId) {
            return Refusal.STALE_SESSION;
        }
        if (first > client.next()) {
            return Refusal.SEQUENCE_GAP;
        }
        if (answeredBelow > client.next()) {
            return Refusal.MALFORMED;
        }
        return first + commands - Math.max(answeredBelow, client.answeredBelow()) > WINDOW
                ? Refusal.WINDOW_EXCEEDED
                : Refusal.NULL_VAL;
    }

    /** Returns the record of a client whose batch was accepted, and creates it if it is new. */
    ClientRecord findOrAdd(long clientId, long sessionId, long now) {
        ClientRecord client = byId.get(clientId);
        if (client == null) {
            if (byId.size() >= MAX_CLIENTS) {
                byId.values().removeIf(each -> isIdle(each, now));
            }
            client = new ClientRecord(clientId);
            byId.put(clientId, client);
        }
        client.sessionId = sessionId;
        client.lastSent = now;
        return client;
    }

    @Nullable
    ClientRecord find(long clientId) {
        return byId.get(clientId);
    }

    int count() {
        return byId.size();
    }

    void transfer(Snapshot snapshot) {
        if (snapshot.isLoading()) {
            byId.clear();
        }
        snapshot.objects(
                "clients",
                byId.values().stream()
                        .sorted(Comparator.comparingLong(client -> client.clientId))
                        .toList(),
                long.class,
                client -> client.clientId,
                id -> byId.computeIfAbsent(id.longValue(), ClientRecord::new),
                client -> client.transfer(snapshot));
    }

    private static boolean isIdle(ClientRecord client, long now) {
        return now - client.lastSent >= IDLE_MICROS;
    }
}
