package dev.bourse.history;

import dev.bourse.history.query.QueryLimits;
import dev.bourse.history.query.QueryProcess;
import dev.bourse.history.storage.HistoryFolder;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.WorkerExecutor;
import io.vertx.core.json.JsonObject;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

/**
 * The processes for the queries of users. One starts only if the others are busy, and ends after a minute without a
 * query. Runs on one event loop.
 */
final class QueryProcesses implements AutoCloseable {
    private static final long IDLE_MILLIS = 60_000;

    private final Vertx vertx;
    private final WorkerExecutor waiters;
    private final List<QueryProcess> all;
    /** The most recently used process comes first. */
    private final Deque<Idle> idle = new ArrayDeque<>();

    private volatile boolean closed;

    private record Idle(QueryProcess process, long timer) {}

    QueryProcesses(Vertx vertx, HistoryFolder history, int count) {
        this.vertx = vertx;
        waiters = vertx.createSharedWorkerExecutor("history-queries", count, 1, TimeUnit.HOURS);
        all = IntStream.range(0, count)
                .mapToObj(number -> new QueryProcess(history, number))
                .toList();
        all.forEach(process -> idle.add(new Idle(process, -1)));
    }

    int count() {
        return all.size();
    }

    /** Runs a query, see {@link QueryProcess#query}. At most {@link #count} may run at a time. */
    Future<JsonObject> query(QueryProcess.User user, String sql, QueryLimits limits) {
        if (closed) {
            return Future.failedFuture("the history service is shutting down");
        }
        Idle next = idle.pop();
        vertx.cancelTimer(next.timer());
        QueryProcess process = next.process();
        return waiters.executeBlocking(() -> new JsonObject(process.query(user, sql, limits)), false)
                .andThen(ended -> release(process));
    }

    /** A user whose query has killed a process must not make the next user wait for its start. */
    private void release(QueryProcess process) {
        if (process.isRunning()) {
            idle.addFirst(new Idle(process, vertx.setTimer(IDLE_MILLIS, due -> process.close())));
        } else {
            idle.addLast(new Idle(process, -1));
        }
    }

    /** Ends the processes. Safe for all threads. */
    @Override
    public void close() {
        closed = true;
        all.forEach(QueryProcess::close);
    }
}
