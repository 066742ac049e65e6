package dev.bourse.gateway.port;

import dev.bourse.exchange.order.EncodedOrder;
import dev.bourse.gateway.order.CommittedAnswer;
import io.vertx.core.Future;
import java.time.Duration;
import java.util.List;

/** Executes commands. */
public interface Exchange {
    /**
     * Sends a command, and returns its answer once a majority of the exchange's nodes has committed it. Never blocks.
     * Called on an event loop, completes on any thread. Fails with {@link ExchangeFailure}.
     *
     * @param command an SBE message of the core's schema, with its header
     */
    Future<CommittedAnswer> submit(byte[] command);

    /** As {@link #submitTogether}, for a caller that reads the outputs. Returns false if nothing can be sent now. */
    default boolean offer(List<byte[]> commands) {
        return !submitTogether(commands).failed();
    }

    /** Sends commands that the exchange applies in order and with no other command in between, or not at all. */
    Future<List<CommittedAnswer>> submitTogether(List<byte[]> commands);

    /** As {@link #submit}, without a future. The command may wait until {@link #flush}. */
    default void send(EncodedOrder command, CommandListener listener) {
        submit(command.toByteArray()).onSuccess(listener::onAnswer).onFailure(listener::onFailure);
    }

    /** Ends a batch of {@link #send} calls. */
    default void flush() {}

    /**
     * Says whether a client waits for outputs. If not, they may arrive a few milliseconds late, which saves CPU time.
     */
    default void setOutputsUrgent(boolean urgent) {}

    /** Reports an unknown outcome for commands that have waited longer than this, even in the send queue. */
    default void failOverdue(Duration timeout) {}
}
