package dev.bourse.reporting.storage;

import dev.bourse.reporting.model.Rewind;
import dev.bourse.reporting.model.RowBatch;
import dev.bourse.reporting.model.StoredState;
import io.vertx.core.Future;

/**
 * The database operations of a {@link ReportWriter}, and the event loop on which they run. All futures complete on that
 * loop.
 */
public interface ReportDatabase {
    /** Returns the address for messages. */
    String address();

    /** Chooses the event loop, and creates the tables as soon as the database can be reached. */
    Future<?> start();

    /** Runs a task on the event loop, after those that were passed before. Thread-safe. */
    void execute(Runnable task);

    /** Runs a task on the event loop after a time. */
    void schedule(long millis, Runnable task);

    /** Opens a connection. */
    Future<Connection> connect();

    /** The connection of a writer. */
    interface Connection {
        /** Sets what runs if the database ends the connection. */
        void onClosed(Runnable handler);

        /** Returns whether this connection may write from now on. Otherwise, another process does. */
        Future<Boolean> lock();

        /** Reads the state from which a writer continues. */
        Future<StoredState> load(int session);

        /**
         * Writes a batch and its position in one transaction, if the database ends with the batch before it. After a
         * failure, the batch may still be committed, but no later one is.
         */
        Future<Void> write(RowBatch batch);

        /** Takes back outputs in one transaction after all batches, if the database ends where the rewind expects. */
        Future<Void> rewind(Rewind rewind);

        /** Prepares the days after a time of the exchange, in microseconds, and drops those that are too old. */
        void maintain(long time, ReportRetention retention);

        /** Ends the connection and releases its lock. */
        Future<Void> close();
    }
}
