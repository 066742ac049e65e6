package dev.bourse.exchange.output;

import org.agrona.DirectBuffer;

/** A node as an {@link OutputReader} sees it: a source of recorded batches of outputs. */
public interface OutputNode {
    /** Returns the name for messages. */
    String name();

    /**
     * Begins to read, and blocks until the node has answered.
     *
     * @param next number of the first output that the node must still have
     * @param from the batches begin with this output or an earlier one, if the node has it. At most {@code next}
     * @throws OutputsPurgedException if the node's outputs begin after {@code next}
     * @throws IllegalStateException if the node cannot be reached or has no outputs
     */
    Batches open(long next, long from);

    /** The batches of a node in their order, including those that it records later. */
    interface Batches extends AutoCloseable {
        /** Passes some batches that have arrived. Returns 0 if nothing has arrived. */
        int poll(BatchHandler handler);

        /** Returns whether no further batch will come. */
        boolean isOver();

        @Override
        void close();
    }

    /** Receives batches. The buffer is valid during the call only. */
    @FunctionalInterface
    interface BatchHandler {
        /** Receives a batch of outputs with its header, or a heartbeat. */
        void onBatch(DirectBuffer buffer, int offset, int length);
    }
}
