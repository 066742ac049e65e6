package dev.bourse.chaos.outputs;

import dev.bourse.chaos.seed.SimulatedProcess;
import dev.bourse.chaos.seed.World;
import dev.bourse.reporting.model.Rewind;
import dev.bourse.reporting.model.RowBatch;
import dev.bourse.reporting.model.StoredState;
import dev.bourse.reporting.storage.ReportDatabase;
import dev.bourse.reporting.storage.ReportRetention;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.time.Duration;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A model of PostgreSQL's guarantees to the report writer. A transaction is committed as a whole or not at all, and the
 * writer may not learn which. The lock belongs to another connection than the batches, so a batch can still be
 * committed after its writer has lost the lock.
 */
final class PostgresModel {
    private static final Duration TIMEOUT = Duration.ofSeconds(5);

    private final World world;
    private SimulatedProcess server;
    private ReportTables tables = new ReportTables();
    private @Nullable Link locker;

    PostgresModel(World world) {
        this.world = world;
        server = world.start("postgres");
    }

    SimulatedProcess process() {
        return server;
    }

    ReportTables tables() {
        return tables;
    }

    /** Starts the server if it is dead. */
    void start() {
        if (!server.isAlive()) {
            server = world.start("postgres");
            locker = null;
        }
    }

    /** Ends the server, and gives it other tables for its next start. */
    void replace(ReportTables other) {
        server.kill();
        tables = other;
    }

    /** Ends the connection that has the lock, as a firewall or an administrator does. */
    void dropLock() {
        Link link = locker;
        if (link != null) {
            world.note("postgres ends the connection of " + link.client);
            locker = null;
            link.client.after(world.millis(0, 3_000), link::closeWithNotice);
        }
    }

    /** The database as one process sees it. */
    ReportDatabase of(SimulatedProcess client) {
        SimulatedProcess.Lane loop = client.lane();
        return new ReportDatabase() {
            @Override
            public String address() {
                return "postgres";
            }

            @Override
            public Future<?> start() {
                return Future.future(started -> loop.add(started::complete));
            }

            @Override
            public void execute(Runnable task) {
                loop.add(task);
            }

            @Override
            public void schedule(long millis, Runnable task) {
                client.after(Duration.ofMillis(millis), task);
            }

            @Override
            public Future<Connection> connect() {
                Link link = new Link(client, server);
                return link.call(() -> link);
            }
        };
    }

    private final class Link implements ReportDatabase.Connection {
        final SimulatedProcess client;
        private final SimulatedProcess peer;
        private Future<?> lastChange = Future.succeededFuture();
        private Runnable onClosed = () -> {};
        private boolean closed;

        Link(SimulatedProcess client, SimulatedProcess peer) {
            this.client = client;
            this.peer = peer;
        }

        @Override
        public void onClosed(Runnable handler) {
            onClosed = handler;
        }

        @Override
        public Future<Boolean> lock() {
            return call(() -> {
                Link owner = locker;
                if (owner == null || owner.closed || !owner.client.isAlive()) {
                    locker = this;
                    peer.onDeath(() -> client.after(world.millis(0, 3_000), this::closeWithNotice));
                }
                return equals(locker);
            });
        }

        @Override
        public Future<StoredState> load(int session) {
            return call(() -> tables.load(session));
        }

        @Override
        public Future<Void> write(RowBatch batch) {
            return change(() -> tables.write(batch));
        }

        @Override
        public Future<Void> rewind(Rewind rewind) {
            world.count("reports go back after a restore");
            return change(() -> tables.rewind(rewind));
        }

        @Override
        public void maintain(long time, ReportRetention retention) {
            // No run is long enough for rows to expire.
        }

        @Override
        public Future<Void> close() {
            closed = true;
            return Future.succeededFuture();
        }

        void closeWithNotice() {
            if (!closed) {
                closed = true;
                onClosed.run();
            }
        }

        private Future<Void> change(BooleanSupplier transaction) {
            Future<Void> done = lastChange
                    .compose(inTurn -> call(transaction::getAsBoolean))
                    .compose(committed -> {
                        if (committed) {
                            return Future.succeededFuture();
                        }
                        world.count("writer of reports meets another one's batch");
                        return Future.failedFuture("another process has written outputs");
                    });
            lastChange = done;
            return done;
        }

        <T> Future<T> call(Supplier<T> statement) {
            if (closed) {
                return Future.failedFuture("the connection is closed");
            }
            Promise<T> answer = Promise.promise();
            // A slow statement lets a batch arrive after its writer has been replaced.
            Duration slow = world.chance(0.03) ? world.millis(0, 4_000) : Duration.ZERO;
            world.network()
                    .send(
                            client,
                            peer,
                            () -> peer.after(slow, () -> {
                                T result = statement.get();
                                world.network().send(peer, client, () -> answer.tryComplete(result));
                            }));
            client.after(TIMEOUT, () -> answer.tryFail("no answer from the database"));
            return answer.future();
        }
    }
}
