package dev.bourse.gateway.port;

import dev.bourse.exchange.protocol.Store;
import dev.bourse.exchange.state.Timelines;
import io.vertx.core.Future;

/**
 * A store that records which exchange it belongs to, and whose id the exchange records in turn. Used on the gateway's
 * context. A call fails while the store does not answer.
 */
public interface CheckedStore {
    /**
     * The identity and progress that a store reports.
     *
     * @param id random, and given when the store was created. 0 if it does not exist yet
     * @param progress grows with its content
     * @param timelines its exchange, none before the first check
     * @param output an output that this exchange has reached
     */
    record State(long id, long progress, Timelines timelines, long output) {
        /** A store that is created on its first use. */
        public static final State ABSENT = new State(0, 0, Timelines.NONE, 0);

        /** Whether the store has never passed a check. */
        public boolean isNew() {
            return timelines.all().isEmpty();
        }
    }

    /** The kind under which the journal records this store. */
    Store kind();

    /** For messages, such as "the database 127.0.0.1:5432/bourse". */
    String name();

    /** The unit of its progress for messages, such as "audit entry". */
    String unit();

    /** Reads the current state of the store. */
    Future<State> read();

    /** Stores the position of the exchange, unless another process has stored other timelines since it was read. */
    Future<?> save(State found, Timelines timelines, long output);

    /** Gives a new store the ID of the lost one, if it has been refilled with that store's content. */
    default Future<?> inherit(long id) {
        return Future.succeededFuture();
    }

    /**
     * Adapts the store's content to an exchange with a different history. It can be called again after a failure, and
     * by several processes at once.
     *
     * @param accepted whether an operator has accepted a mismatch. Otherwise the exchange was restored
     */
    default Future<?> adopt(State found, boolean accepted) {
        return Future.succeededFuture();
    }
}
