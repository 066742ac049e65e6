package dev.bourse.simulator.replay;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** A recorded order that takes liquidity: the trades that it had in the recording, and those in the exchange. */
final class PlayedTaker {
    final long clientId;

    /** The time at which the flow continues even if the outputs have not arrived. */
    final long deadline;

    /** Whether its trades test the matching. */
    final boolean scored;

    /** Its number in the exchange, 0 until it is accepted. */
    long orderId;

    boolean done;

    private final List<Match> missing = new ArrayList<>();

    /** By resting order: the size that traded in the exchange, less that of the recording. */
    private final Map<PlayedOrder, Long> surplus = new LinkedHashMap<>();

    private record Match(PlayedOrder maker, long size) {}

    PlayedTaker(long clientId, long deadline, boolean scored) {
        this.scored = scored;
        this.clientId = clientId;
        this.deadline = deadline;
    }

    void expect(PlayedOrder maker, long size) {
        missing.add(new Match(maker, size));
        surplus.merge(maker, -size, Long::sum);
    }

    /** Notes a trade in the exchange, and returns whether the recording has the same trade. */
    boolean traded(PlayedOrder maker, long size) {
        surplus.merge(maker, size, Long::sum);
        return missing.remove(new Match(maker, size));
    }

    /**
     * If the taker missed size that the user's orders had taken, and traded with other orders instead, the shortfall
     * moves to those orders. Returns all resting orders that it traded with in the recording or in the exchange.
     */
    Set<PlayedOrder> settle() {
        long displaced = 0;
        for (Map.Entry<PlayedOrder, Long> met : surplus.entrySet()) {
            long missed = Math.clamp(-met.getValue(), 0, met.getKey().taken);
            met.getKey().taken -= missed;
            displaced += missed;
        }
        for (Map.Entry<PlayedOrder, Long> met : surplus.entrySet()) {
            long instead = Math.clamp(met.getValue(), 0, displaced);
            met.getKey().taken += instead;
            displaced -= instead;
        }
        return surplus.keySet();
    }
}
