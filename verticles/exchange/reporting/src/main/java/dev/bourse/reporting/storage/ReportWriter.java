package dev.bourse.reporting.storage;

import dev.bourse.database.Database;
import dev.bourse.exchange.output.ClientRuntime;
import dev.bourse.platform.flow.Backoff;
import dev.bourse.platform.time.Clock;
import dev.bourse.reporting.model.Rewind;
import dev.bourse.reporting.model.RowBatch;
import dev.bourse.reporting.model.StoredState;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.random.RandomGenerator;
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
    private static final long MAINTENANCE_MILLIS = TimeUnit.HOURS.toMillis(1);

    private final ReportDatabase database;
    private final Clock clock;
    private final ReportRetention retention;
    private final Backoff backoff;
    private final AtomicLong rows = new AtomicLong();
    private final AtomicLong failures = new AtomicLong();
    private ReportDatabase.@Nullable Connection connection;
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

    /** @param retention which rows of past days are kept */
    public ReportWriter(Vertx vertx, Database database, ReportRetention retention, Clock clock) {
        this(new PostgresReports(vertx, database), retention, clock, ClientRuntime.SYSTEM.random());
    }

    /** Creates a writer for any kind of database. */
    public ReportWriter(ReportDatabase database, ReportRetention retention, Clock clock, RandomGenerator random) {
        this.clock = clock;
        backoff = new Backoff(Duration.ofMillis(100), Duration.ofSeconds(2), random);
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
        database.start().onComplete(migrated -> connect(), failure -> {
            state = String.valueOf(failure.getMessage());
            LOG.error("not writing reports: {}", state);
        });
    }

    /** Ends the connection. A transaction that has not been committed is lost, and its outputs are read again. */
    public Future<Void> stop() {
        stopped = true;
        open = false;
        ReportDatabase.Connection current = connection;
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
        if (!open || batch.session() != session) {
            return;
        }
        writing.incrementAndGet();
        database.execute(() -> writeNow(batch));
    }

    /**
     * Loads the state again, as for a new connection. Ignored if that has happened since this state. Call it only if
     * the writer is idle.
     */
    public void reload(StoredState outdated) {
        replace(outdated, current -> Future.succeededFuture());
    }

    /** Takes back outputs, and then does the same as {@link #reload}. */
    public void rewind(Rewind rewind) {
        replace(rewind.stored(), current -> current.rewind(rewind));
    }

    private void replace(StoredState outdated, Function<ReportDatabase.Connection, Future<Void>> change) {
        database.execute(() -> {
            ReportDatabase.Connection current = connection;
            if (current != null && open && session == outdated.session()) {
                open = false;
                change.apply(current).onComplete(done -> load(current), failure -> lost(current, failure));
            }
        });
    }

    private void writeNow(RowBatch batch) {
        ReportDatabase.Connection current = connection;
        if (current == null || batch.session() != session) {
            writing.decrementAndGet();
            return;
        }
        current.write(batch)
                .onSuccess(written -> {
                    output = batch.output();
                    time = batch.time();
                    rows.addAndGet(batch.size());
                    maintain(current);
                })
                .onFailure(failure -> lost(current, failure))
                .onComplete(done -> writing.decrementAndGet());
    }

    private void maintain(ReportDatabase.Connection current) {
        long now = clock.retentionMillis();
        if (Math.abs(now - maintainedAt) >= MAINTENANCE_MILLIS) {
            maintainedAt = now;
            current.maintain(time, retention);
        }
    }

    private void connect() {
        if (stopped) {
            return;
        }
        database.connect()
                .onSuccess(fresh -> {
                    connection = fresh;
                    fresh.onClosed(() -> lost(fresh, new IllegalStateException("the database closed the connection")));
                    begin(fresh);
                })
                .onFailure(failure -> retry(failure, backoff.nextMillis()));
    }

    private void begin(ReportDatabase.Connection fresh) {
        fresh.lock()
                .onSuccess(locked -> {
                    if (locked) {
                        load(fresh);
                    } else {
                        connection = null;
                        state = "another process is writing the reports";
                        output = 0;
                        time = 0;
                        fresh.close();
                        database.schedule(STANDBY_MILLIS, this::connect);
                    }
                })
                .onFailure(failure -> lost(fresh, failure));
    }

    private void load(ReportDatabase.Connection fresh) {
        fresh.load(session + 1)
                .onSuccess(loaded -> {
                    if (!fresh.equals(connection)) {
                        return;
                    }
                    session = loaded.session();
                    stored = loaded;
                    output = loaded.output();
                    time = loaded.time();
                    maintainedAt = clock.retentionMillis() - MAINTENANCE_MILLIS;
                    state = "writing to " + database.address();
                    LOG.info("writing reports after output {} to {}", output, database.address());
                    backoff.reset();
                    restart.run();
                    open = true;
                })
                .onFailure(failure -> lost(fresh, failure));
    }

    private void lost(ReportDatabase.Connection of, Throwable failure) {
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
        state = "waiting for " + database.address() + ": " + failure.getMessage();
        if (!stopped) {
            database.schedule(millis, this::connect);
        }
    }
}
