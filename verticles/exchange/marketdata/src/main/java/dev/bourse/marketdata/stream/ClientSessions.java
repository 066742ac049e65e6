package dev.bourse.marketdata.stream;

import dev.bourse.marketdata.publish.LatestSnapshots;
import dev.bourse.marketdata.publish.TradeBatch;
import dev.bourse.platform.flow.ClientConnection;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;

/**
 * All clients of this process. Each tick serves them in a different random order, so that no client is always first.
 */
public final class ClientSessions {
    private final List<ClientSession> sessions = new ArrayList<>();
    private final MessageCache messageCache = new MessageCache();
    private final Random order;
    private long conflations;

    /** @param seed for the random order of the clients */
    public ClientSessions(long seed) {
        order = new Random(seed);
    }

    /** Adds a client. */
    public ClientSession open(ClientConnection connection) {
        ClientSession session = new ClientSession(connection, messageCache);
        sessions.add(session);
        return session;
    }

    public boolean isEmpty() {
        return sessions.isEmpty();
    }

    /** Removes a client. */
    public void close(ClientSession session) {
        sessions.remove(session);
    }

    /** Updates of books and candles that were skipped for slow clients. */
    public long conflations() {
        return conflations;
    }

    /** Sends new data to all clients. */
    public void tick(LatestSnapshots latest, List<TradeBatch> trades) {
        messageCache.clear();
        List<ClientSession> served = new ArrayList<>(sessions);
        Collections.shuffle(served, order);
        for (ClientSession session : served) {
            session.select(latest);
            for (TradeBatch batch : trades) {
                session.trades(latest, batch);
            }
            session.tick(latest);
            conflations += session.takeConflations();
        }
    }
}
