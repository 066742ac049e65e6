package dev.bourse.web.storage;

import dev.bourse.database.Database;
import dev.bourse.database.DatabaseOptions;
import dev.bourse.platform.cluster.Node;
import dev.bourse.platform.config.StartFailure;
import io.vertx.core.Future;
import io.vertx.core.VerticleBase;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Keeps a copy of chat and news in PostgreSQL. Both work while the database is away, and the copy catches up. */
public final class StorageVerticle extends VerticleBase {
    private static final Logger LOG = LoggerFactory.getLogger(StorageVerticle.class);
    private static final long INTERVAL_MILLIS = 1_000;
    private static final long PATIENCE_SECONDS = 5;
    private static final long LONGEST_START_MILLIS = 60_000;

    private final Node node;
    private final Database database;
    private List<MapWriteBehind> maps = List.of();
    private Future<Void> round = Future.succeededFuture();
    private boolean loaded;
    private volatile boolean failing;
    private volatile int waiting;

    public StorageVerticle(Node node, DatabaseOptions options) {
        this.node = node;
        this.database = Database.of(node.vertx(), new DatabaseOptions(options.url(), 1));
    }

    /**
     * Completes when the stored texts are loaded into the maps, or after some seconds without an answer.
     *
     * @return fails with a {@link StartFailure} if the database refuses the login or the table
     */
    @Override
    public Future<?> start() {
        maps = List.of(
                new MapWriteBehind("chat", node.chat().on(context), database.pool()),
                new MapWriteBehind("news", node.news().on(context), database.pool()));
        node.telemetry()
                .gauge("web.unstored", "Chat and news changes waiting to be written to PostgreSQL", () -> waiting);
        node.telemetry().gauge("web.storing", "1 if chat and news are copied to PostgreSQL", () -> failing ? 0 : 1);
        return Future.all(maps.stream().map(MapWriteBehind::follow).toList()).compose(following -> {
            failing = true;
            vertx.setPeriodic(INTERVAL_MILLIS, due -> next());
            // A first start creates the database and its table, so it takes a while before waiting is a fault.
            vertx.setTimer(LONGEST_START_MILLIS, late -> {
                if (!loaded) {
                    LOG.warn("chat and news are running without PostgreSQL, and"
                            + " will load stored messages once it is reachable");
                }
            });
            return next().timeout(PATIENCE_SECONDS, TimeUnit.SECONDS)
                    .recover(failure ->
                            failure instanceof StartFailure ? Future.failedFuture(failure) : Future.succeededFuture());
        });
    }

    /** Writes the last changes, if the database takes them within some seconds. */
    @Override
    public Future<?> stop() {
        Future<Void> last = failing ? Future.succeededFuture() : round.transform(ended -> next());
        return last.timeout(PATIENCE_SECONDS, TimeUnit.SECONDS).otherwiseEmpty().eventually(database::close);
    }

    /** Begins a round, unless one is under way. */
    private Future<Void> next() {
        waiting = maps.stream().mapToInt(MapWriteBehind::waiting).sum();
        if (round.isComplete()) {
            round = (loaded ? Future.<Void>succeededFuture() : load())
                    .compose(ready ->
                            Future.join(maps.stream().map(MapWriteBehind::write).toList()))
                    .<Void>mapEmpty()
                    .andThen(result -> {
                        if (result.failed() && !failing) {
                            LOG.warn("chat and news are waiting for PostgreSQL: {}", String.valueOf(result.cause()));
                        }
                        failing = result.failed();
                    });
        }
        return round;
    }

    private Future<Void> load() {
        return database.migrate("web")
                .compose(migrated ->
                        Future.join(maps.stream().map(MapWriteBehind::load).toList()))
                .onSuccess(all -> loaded = true)
                .mapEmpty();
    }
}
