package dev.bourse.simulator.replay;

import java.util.LinkedHashMap;
import java.util.SequencedMap;

/**
 * Remembers when one of the user's orders last joined each queue, so that recorded orders keep their place ahead of it.
 */
final class OwnQueues {
    private static final int MAX_QUEUES = 1 << 16;

    private final SequencedMap<Queue, Long> lastJoins = new LinkedHashMap<>();
    private long joins;
    private long forgotten;

    private record Queue(int instrumentId, boolean buy, long price) {}

    void join(int instrumentId, boolean buy, long price) {
        lastJoins.putLast(new Queue(instrumentId, buy, price), ++joins);
        if (lastJoins.size() > MAX_QUEUES) {
            forgotten = lastJoins.pollFirstEntry().getValue();
        }
    }

    long joins() {
        return joins;
    }

    /** Whether one of the user's orders may be queued behind this one. */
    boolean isBehind(PlayedOrder.Part part) {
        PlayedOrder order = part.order;
        return joins > part.joinsBefore
                && lastJoins.getOrDefault(new Queue(order.instrumentId, order.buy, order.price), forgotten)
                        > part.joinsBefore;
    }
}
