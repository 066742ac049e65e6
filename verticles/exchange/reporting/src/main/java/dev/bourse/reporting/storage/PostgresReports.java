package dev.bourse.reporting.storage;

import dev.bourse.database.Database;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.pgclient.PgConnectOptions;
import io.vertx.pgclient.PgConnection;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The reports' schema in PostgreSQL. It is used on the event loop that calls {@link #start}. */
final class PostgresReports implements ReportDatabase {
    private final Vertx vertx;
    private final Database database;
    private volatile @Nullable Context context;

    PostgresReports(Vertx vertx, Database database) {
        this.vertx = vertx;
        this.database = database;
    }

    @Override
    public String address() {
        return database.options().address();
    }

    @Override
    public Future<?> start() {
        context = vertx.getOrCreateContext();
        return Future.<Void>future(migrated -> execute(
                () -> database.migrate(ReportWriter.SCHEMA).<Void>mapEmpty().onComplete(migrated)));
    }

    @Override
    public void execute(Runnable task) {
        Objects.requireNonNull(context, "the writer has not started").runOnContext(run -> task.run());
    }

    @Override
    public void schedule(long millis, Runnable task) {
        vertx.setTimer(millis, due -> task.run());
    }

    @Override
    public Future<Connection> connect() {
        PgConnectOptions options =
                PgConnectOptions.fromUri(database.options().url()).setCachePreparedStatements(true);
        return PgConnection.connect(vertx, options).map(connected -> new WriterConnection(connected, database));
    }
}
