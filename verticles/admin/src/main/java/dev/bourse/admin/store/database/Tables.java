package dev.bourse.admin.store.database;

import dev.bourse.database.Database;
import dev.bourse.platform.bus.Retry;
import dev.bourse.platform.http.problem.ErrorCode;
import dev.bourse.platform.http.problem.Problem;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.sqlclient.DatabaseException;
import io.vertx.sqlclient.Pool;
import io.vertx.sqlclient.Row;
import io.vertx.sqlclient.RowSet;
import io.vertx.sqlclient.Tuple;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Calls of the gateway's tables. While the database does not answer, they fail at once with status 503, so that no
 * client waits. Runs on the gateway's context.
 */
public final class Tables {
    private static final Logger LOG = LoggerFactory.getLogger(Tables.class);
    private static final long TIMEOUT_SECONDS = 10;

    private static final Retry UNTIL_AVAILABLE =
            new Retry(Duration.ofMillis(50), Duration.ofSeconds(2), Integer.MAX_VALUE);

    private final Pool pool;
    private boolean available = true;
    private boolean stopped;

    Tables(Pool pool) {
        this.pool = pool;
    }

    /** Whether the last call was answered. */
    public boolean isAvailable() {
        return available;
    }

    /** The pool closes next, so calls that are still under way can fail without a warning. */
    void stop() {
        stopped = true;
    }

    /** Runs one statement. */
    public Future<RowSet<Row>> execute(String sql, Tuple values) {
        return ifAvailable(() -> pool.preparedQuery(sql).execute(values));
    }

    /** Makes all changes, or none of them. */
    public Future<RowSet<Row>> executeBatch(String sql, List<Tuple> rows) {
        return ifAvailable(() -> pool.preparedQuery(sql).executeBatch(rows));
    }

    /** Makes a call even if the last one was not answered, and so finds out that the database answers again. */
    public Future<RowSet<Row>> probe(String sql, Tuple values) {
        return call(() -> pool.preparedQuery(sql).execute(values));
    }

    /** Returns true for the failure of a call that can work later. */
    public static boolean isUnavailable(Throwable failure) {
        return failure instanceof Problem problem && problem.code() == ErrorCode.DATABASE_UNAVAILABLE;
    }

    /** Returns true if a row with the same key exists. */
    public static boolean isDuplicate(Throwable failure) {
        return failure instanceof DatabaseException refused && "23505".equals(refused.getSqlState());
    }

    private Future<RowSet<Row>> ifAvailable(Supplier<Future<RowSet<Row>>> call) {
        return available
                ? call(call)
                : Future.failedFuture(Problem.of(ErrorCode.DATABASE_UNAVAILABLE).retryAfter(1));
    }

    private Future<RowSet<Row>> call(Supplier<Future<RowSet<Row>>> call) {
        return call.get()
                .timeout(TIMEOUT_SECONDS, TimeUnit.SECONDS)
                .onSuccess(answered -> {
                    if (!available) {
                        LOG.info("the database is reachable again");
                    }
                    available = true;
                })
                .recover(failure -> {
                    if (failure instanceof DatabaseException && !Database.isUnavailable(failure)) {
                        return Future.failedFuture(failure);
                    }
                    if (available && !stopped) {
                        LOG.warn(
                                "the database is not responding ({})."
                                        + " Users can log in and trade, but cannot be modified",
                                String.valueOf(failure.getMessage()));
                    }
                    available = false;
                    return Future.failedFuture(Problem.of(
                                    ErrorCode.DATABASE_UNAVAILABLE,
                                    "The database did not respond. Check whether the change was made, then retry")
                            .retryAfter(1));
                });
    }

    static <T> Future<T> untilAvailable(Vertx vertx, Supplier<Future<T>> call) {
        return UNTIL_AVAILABLE.call(vertx, Tables::isUnavailable, call);
    }
}
