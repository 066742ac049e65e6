package dev.bourse.admin.store.database;

import io.vertx.core.Future;
import java.util.ArrayDeque;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Stores entries in batches, one batch after the other, while the gateway goes on. Entries wait while the database does
 * not answer. Their number is limited. Runs on the gateway's context.
 */
final class WriteBehind<T> {
    private static final Logger LOG = LoggerFactory.getLogger(WriteBehind.class);
    private static final int BATCH = 1_000;

    private final String name;
    private final int capacity;
    private final Function<List<T>, Future<?>> write;
    private final ArrayDeque<T> waiting = new ArrayDeque<>();
    /** The entries that are being written, or whose write got no answer from the database. */
    private List<T> batch = List.of();

    private boolean writing;
    private Future<Void> written = Future.succeededFuture();
    private long lost;

    /** @param write stores a batch wholly or not at all. It may get the same batch again */
    WriteBehind(String name, int capacity, Function<List<T>, Future<?>> write) {
        this.name = name;
        this.capacity = capacity;
        this.write = write;
    }

    /** Adds an entry. If there are too many, the oldest one is lost. */
    void add(T entry) {
        if (waiting.size() >= capacity) {
            waiting.removeFirst();
            lost++;
        }
        waiting.add(entry);
        flush();
    }

    boolean isFull() {
        return waiting() >= capacity;
    }

    int waiting() {
        return waiting.size() + batch.size();
    }

    /** The entries that are not known to be stored, the oldest first. */
    List<T> unstored() {
        return Stream.concat(batch.stream(), waiting.stream()).toList();
    }

    /** The number of entries that were not stored. */
    long lost() {
        return lost;
    }

    /** Stores the pending entries. Completes when all are stored, or when the database does not answer. */
    Future<Void> flush() {
        if (writing) {
            return written;
        }
        if (batch.isEmpty()) {
            batch = waiting.stream().limit(BATCH).toList();
            batch.forEach(entry -> waiting.removeFirst());
        }
        if (batch.isEmpty()) {
            return Future.succeededFuture();
        }
        writing = true;
        written = write.apply(batch).transform(result -> {
            writing = false;
            if (result.failed() && Tables.isUnavailable(result.cause())) {
                return Future.succeededFuture();
            }
            if (result.failed()) {
                LOG.error("the database rejected {} {}", batch.size(), name, result.cause());
                lost += batch.size();
            }
            batch = List.of();
            return flush();
        });
        return written;
    }
}
