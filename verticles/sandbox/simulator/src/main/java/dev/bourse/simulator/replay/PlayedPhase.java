package dev.bourse.simulator.replay;

import dev.bourse.exchange.protocol.Phase;
import dev.bourse.simulator.FlowCommands;
import java.util.ArrayDeque;
import java.util.Queue;
import org.jspecify.annotations.Nullable;

/** The phase of one instrument in the recording, and in the exchange. An operator's halt goes before the recording. */
final class PlayedPhase {
    final int instrumentId;

    /** Null until the recording has a status. The flow then leaves the phase alone. */
    @Nullable
    Phase recorded;

    /** How many recorded orders wait outside the book. */
    int outside;

    private final Queue<Phase> unanswered = new ArrayDeque<>();

    /** The phase once the exchange has applied all commands of the flow. */
    private Phase expected;

    private boolean overruled;

    PlayedPhase(int instrumentId, Phase present) {
        this.instrumentId = instrumentId;
        this.expected = present;
    }

    static boolean refusesOrders(Phase phase) {
        return phase == Phase.HALTED || phase == Phase.CLOSED;
    }

    /** Whether new orders must wait, because the flow itself has halted or closed the instrument. */
    boolean isShut() {
        return recorded != null && !overruled && refusesOrders(expected);
    }

    /** The venue's opening auction is not over while its book is crossed. */
    boolean awaitsAuction() {
        return recorded == Phase.CONTINUOUS && outside > 0;
    }

    /** Sends the command for a phase. Returns false if none is needed or allowed. */
    boolean moveTo(@Nullable Phase phase, FlowCommands commands) {
        if (phase == null || recorded == null || overruled || phase == expected) {
            return false;
        }
        expected = phase;
        unanswered.add(phase);
        commands.send(commands.writer().changePhaseImmediately(0, instrumentId, phase));
        return true;
    }

    /** Notes a phase of the exchange, and returns whether somebody else has set it. */
    boolean changedByOther(Phase phase) {
        if (phase == unanswered.peek()) {
            unanswered.remove();
            overruled = false;
            return false;
        }
        unanswered.clear();
        expected = phase;
        overruled = refusesOrders(phase);
        return true;
    }
}
