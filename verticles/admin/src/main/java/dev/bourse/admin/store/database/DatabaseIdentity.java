package dev.bourse.admin.store.database;

import dev.bourse.admin.audit.AuditEntry;
import dev.bourse.admin.store.AuditLog;
import dev.bourse.admin.store.Folder;
import dev.bourse.admin.store.Mismatch;
import dev.bourse.database.Database;
import dev.bourse.database.DatabaseOptions;
import dev.bourse.platform.config.StartFailure;
import dev.bourse.platform.telemetry.Health;
import dev.bourse.platform.time.Clock;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.json.Json;
import io.vertx.sqlclient.Tuple;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Detects a user database that was lost, replaced or rolled back, which would silently drop alerts and revive revoked
 * keys. A file in {@code gateway.folder} remembers the database. An exchange uses its journal for that instead.
 */
public final class DatabaseIdentity {
    private static final Logger LOG = LoggerFactory.getLogger(DatabaseIdentity.class);
    private static final String FILE = "database.json";

    /** Progress is remembered one interval late, so that a replica that lags slightly can take over. */
    private static final long CHECK_MILLIS = 5_000;

    private static final String READ =
            "SELECT id, restore_time, (SELECT coalesce(max(number), 0) FROM gateway.audit) FROM gateway.market";

    /** Executed by {@link #markRestored}. */
    private static final String MARK_RESTORED = """
            UPDATE gateway.market SET restore_time = greatest(restore_time + 1, extract(epoch FROM now()) * 1000)
            RETURNING setval('gateway.change_number', greatest(nextval('gateway.change_number'), restore_time))\
            """;

    private final Vertx vertx;
    private final Tables tables;
    private final String address;
    private final AuditLog audit;
    private final Clock clock;
    private Position latest = Position.ABSENT;
    private Position remembered = Position.ABSENT;
    private volatile String failure = "";

    /** @param entry the number of the latest audit entry */
    record Position(long id, long restoreTime, long entry) {
        static final Position ABSENT = new Position(0, 0, 0);
    }

    DatabaseIdentity(Vertx vertx, Tables tables, String address, AuditLog audit, Clock clock) {
        this.vertx = vertx;
        this.tables = tables;
        this.address = address;
        this.audit = audit;
        this.clock = clock;
    }

    /** Marks a database as restored on purpose. Call it after loading a backup of any release. Blocks. */
    public static void markRestored(DatabaseOptions database) throws SQLException {
        Database.applyMigrations(database, AdminDatabase.SCHEMA);
        try (Connection connection = database.connect();
                PreparedStatement statement = connection.prepareStatement(MARK_RESTORED)) {
            statement.execute();
        }
    }

    long restoreTime() {
        return latest.restoreTime();
    }

    /** Reads the restore time, and waits while the database is unavailable. */
    public Future<Void> load() {
        return Tables.untilAvailable(vertx, this::read)
                .onSuccess(found -> latest = found)
                .mapEmpty();
    }

    /**
     * Checks the database now, and keeps checking it. A later mismatch fails the liveness check.
     *
     * @param accepted the codes of the mismatches that an operator has accepted
     * @param lostUsers whether the database has no users, although the directory has been used before
     * @return fails with a {@link StartFailure} on a mismatch
     */
    public Future<Void> watch(Folder folder, List<String> accepted, boolean lostUsers, Health health) {
        return load().compose(loaded -> vertx.executeBlocking(
                        () -> folder.read(FILE).map(json -> Json.decodeValue(json, Position.class))))
                .compose(stored -> stored.or(() -> Optional.of(Position.ABSENT).filter(unknown -> lostUsers))
                        .filter(expected -> latest.restoreTime() <= expected.restoreTime())
                        .flatMap(expected -> mismatch(expected, latest))
                        .map(mismatch -> accept(mismatch, accepted))
                        .orElseGet(Future::succeededFuture))
                .compose(checked -> skipAuditNumbers())
                .compose(skipped -> remember(folder, latest))
                .onSuccess(stored -> {
                    health.live(
                            "users",
                            () -> failure.isEmpty() ? Health.Status.up("consistent") : Health.Status.down(failure));
                    checkLater(folder);
                });
    }

    /** Remembers all progress so far, at shutdown. Never fails. */
    public Future<Void> stop(Folder folder) {
        return check(folder, true).timeout(1, TimeUnit.SECONDS).otherwiseEmpty();
    }

    private Future<Void> accept(Mismatch mismatch, List<String> accepted) {
        return accepted.contains(mismatch.code())
                ? audit.add(mismatch.accept(clock))
                        .compose(recorded -> tables.execute(MARK_RESTORED, Tuple.tuple()))
                        .compose(marked -> load())
                : Future.failedFuture(mismatch.refusal());
    }

    private Future<?> skipAuditNumbers() {
        long skipped = latest.restoreTime() - latest.entry();
        return skipped > 0
                ? audit.addAndSkip(AuditEntry.ofGateway(clock.millis(), "restore", "{}"), skipped)
                : Future.succeededFuture();
    }

    private void checkLater(Folder folder) {
        vertx.setTimer(
                CHECK_MILLIS,
                due -> check(folder, false).onComplete(checked -> {
                    if (checked.failed() && !Tables.isUnavailable(checked.cause())) {
                        LOG.warn("cannot check the database {}: {}", address, String.valueOf(checked.cause()));
                    }
                    checkLater(folder);
                }));
    }

    private Future<Void> check(Folder folder, boolean exact) {
        return read().compose(found -> {
            mismatch(remembered, found).ifPresent(mismatch -> failure = mismatch.finding());
            Position settled = exact || found.entry() < latest.entry() ? found : latest;
            latest = found;
            return failure.isEmpty() ? remember(folder, settled) : Future.succeededFuture();
        });
    }

    private Optional<Mismatch> mismatch(Position expected, Position found) {
        String finding;
        if (found.id() != expected.id()) {
            finding = "was deleted or replaced";
        } else if (found.restoreTime() != expected.restoreTime() || found.entry() < expected.entry()) {
            finding = "was rolled back to audit entry " + found.entry() + ", after it had reached " + expected.entry();
        } else {
            return Optional.empty();
        }
        return Optional.of(new Mismatch(
                "the user database " + address + " " + finding,
                Mismatch.PUT_BACK,
                Mismatch.codeOf(expected, found.id())));
    }

    private Future<Void> remember(Folder folder, Position position) {
        return position.equals(remembered)
                ? Future.succeededFuture()
                : vertx.executeBlocking(() -> folder.write(FILE, Json.encode(position)))
                        .onSuccess(written -> remembered = position)
                        .mapEmpty();
    }

    private Future<Position> read() {
        return tables.probe(READ, Tuple.tuple())
                .map(rows -> rows.stream()
                        .map(row -> new Position(row.getLong(0), row.getLong(1), row.getLong(2)))
                        .findFirst()
                        .orElse(Position.ABSENT))
                .recover(failed -> Database.lacksTable(failed)
                        ? Future.succeededFuture(Position.ABSENT)
                        : Future.failedFuture(failed));
    }
}
