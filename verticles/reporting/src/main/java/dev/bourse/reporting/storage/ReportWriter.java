package dev.bourse.reporting.storage;

import dev.bourse.database.Database;
import dev.bourse.platform.flow.Backoff;
import dev.bourse.reporting.model.RowBatch;
import dev.bourse.reporting.model.StoredState;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.pgclient.PgConnectOptions;
import io.vertx.pgclient.PgConnection;
import java.time.Duration;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Writes batches to the database in their order. One process writes at a time, and the others wait to replace it. After
 * a failure, it discards everything in memory and continues from what the database has.
 *
 * <p>{@link #start} and {@link #stop} are called once. The other methods are thread-safe.
 */
public final class ReportWriter {
    /** The schema of the reports. */
    public static final String SCHEMA = "reporting";

    private static final Logger LOG = LoggerFactory.getLogger(ReportWriter.class);
    private static final long STANDBY_MILLIS = 1_000;
    private static final long WRITE_SECONDS = 120;
    private static final long MAINTENANCE_NANOS = TimeUnit.HOURS.toNanos(1);

    private final Vertx vertx;
    private final Database database;
    private final Duration retention;
    private final Backoff backoff =
            new Backoff(Duration.ofMillis(100), Duration.ofSeconds(2), ThreadLocalRandom.current());
    private final AtomicLong rows = new AtomicLong();
    private final AtomicLong failures = new AtomicLong();
    private @Nullable Context context;
    private @Nullable WriterConnection connection;
    private Runnable restart = () -> {};
    private boolean stopped;
    private long maintainedAt;
    private volatile int session;
    private volatile boolean open;
    /** The number of batches that are being written. */
    private final AtomicInteger writing = new AtomicInteger();

    private volatile StoredState stored = StoredState.EMPTY;
    private volatile long output;
    private volatile long time;
    private volatile String state = "not connected yet";

    /** @param retention age after which rows are deleted */
    public ReportWriter(Vertx vertx, Database database, Duration retention) {
        this.vertx = vertx;
        this.database = database;
        this.retention = retention;
    }

    /**
     * Creates the tables and begins to write. Completes at once, and waits for the database in the background.
     *
     * @param onOpen called each time when a new connection is ready and {@link #stored} has its state
     */
    public void start(Runnable onOpen) {
        restart = onOpen;
        context = vertx.getOrCreateContext();
        context.runOnContext(run -> database.migrate(SCHEMA).onComplete(migrated -> connect(), failure -> {
            state = String.valueOf(failure.getMessage());
            LOG.error("no reports are written: {}", state);
        }));
    }

    /** Ends the connection. A transaction that has not been committed is lost, and its outputs are read again. */
    public Future<Void> stop() {
        stopped = true;
        open = false;
        WriterConnection current = connection;
        connection = null;
        return current == null ? Future.succeededFuture() : current.close();
    }

    /** The state of the database when the current connection was opened. */
    public StoredState stored() {
        return stored;
    }

    /** Whether this process may write now. */
    public boolean isOpen() {
        return open;
    }

    /** Whether no batch is being written. */
    public boolean isIdle() {
        return writing.get() == 0;
    }

    /** Whether the next batch must wait. */
    public boolean isBusy() {
        return writing.get() >= WriterConnection.MAX_BATCHES;
    }

    /** The number of the last output that this process has written or found, 0 if another process writes. */
    public long output() {
        return output;
    }

    /** The time of that output in microseconds. */
    public long time() {
        return time;
    }

    /** How many rows were written since the start. */
    public long rows() {
        return rows.get();
    }

    /** How often writing has failed since the start. */
    public long failures() {
        return failures.get();
    }

    /** What the writer does, as a text for people. */
    public String state() {
        return state;
    }

    /** Writes a batch. Ignored if its connection has ended. Call it only if the writer is not busy. */
    public void write(RowBatch batch) {
        Context own = context;
        if (own == null || batch.session() != session) {
            return;
        }
        writing.incrementAndGet();
        own.runOnContext(run -> writeNow(batch));
    }

    private void writeNow(RowBatch batch) {
        WriterConnection current = connection;
        if (current == null || batch.session() != session) {
            writing.decrementAndGet();
            return;
        }
        current.write(batch)
                .timeout(WRITE_SECONDS, TimeUnit.SECONDS)
                .onSuccess(written -> {
                    output = batch.output();
                    time = batch.time();
                    rows.addAndGet(batch.size());
                    maintain(current);
                })
                .onFailure(failure -> lost(current, failure))
                .onComplete(done -> writing.decrementAndGet());
    }

    private void maintain(WriterConnection current) {
        long now = System.nanoTime();
        if (now - maintainedAt >= MAINTENANCE_NANOS) {
            maintainedAt = now;
            current.maintain(time, retention);
        }
    }

    private void connect() {
        if (stopped) {
            return;
        }
        PgConnectOptions options =
                PgConnectOptions.fromUri(database.options().url()).setCachePreparedStatements(true);
        PgConnection.connect(vertx, options)
                .onSuccess(connected -> {
                    WriterConnection fresh = new WriterConnection(connected, database);
                    connection = fresh;
                    connected.closeHandler(
                            closed -> lost(fresh, new IllegalStateException("the database closed the connection")));
                    begin(fresh);
                })
                .onFailure(failure -> retry(failure, backoff.nextMillis()));
    }

    private void begin(WriterConnection fresh) {
        fresh.lock()
                .onSuccess(locked -> {
                    if (locked) {
                        load(fresh);
                    } else {
                        connection = null;
                        state = "another process writes the reports";
                        output = 0;
                        time = 0;
                        fresh.close();
                        vertx.setTimer(STANDBY_MILLIS, due -> connect());
                    }
                })
                .onFailure(failure -> lost(fresh, failure));
    }

    private void load(WriterConnection fresh) {
        fresh.load(session + 1)
                .onSuccess(loaded -> {
                    if (!fresh.equals(connection)) {
                        return;
                    }
                    session = loaded.session();
                    stored = loaded;
                    output = loaded.output();
                    time = loaded.time();
                    maintainedAt = System.nanoTime() - MAINTENANCE_NANOS;
                    state = "writing to " + database.options().address();
                    LOG.info(
                            "writing reports after output {} to {}",
                            output,
                            database.options().address());
                    backoff.reset();
                    restart.run();
                    open = true;
                })
                .onFailure(failure -> lost(fresh, failure));
    }

    private void lost(WriterConnection of, Throwable failure) {
        if (!of.equals(connection)) {
            return;
        }
        connection = null;
        open = false;
        int next = session + 1;
        session = next;
        of.close();
        failures.incrementAndGet();
        LOG.warn("reports cannot be written, retrying: {}", failure.getMessage());
        retry(failure, backoff.nextMillis());
    }

    private void retry(Throwable failure, long millis) {
        state = "waiting for " + database.options().address() + ": " + failure.getMessage();
        if (!stopped) {
            vertx.setTimer(millis, due -> connect());
        }
    }
}
