package dev.bourse.gateway.backoffice.store.database;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import dev.bourse.admin.audit.AuditEntry;
import dev.bourse.admin.audit.AuditQuery;
import dev.bourse.admin.store.AuditLog;
import dev.bourse.admin.store.Folder;
import dev.bourse.admin.store.database.Tables;
import dev.bourse.database.Database;
import dev.bourse.database.DatabaseOptions;
import dev.bourse.gateway.TestDatabase;
import dev.bourse.platform.access.Secret;
import dev.bourse.platform.time.Clock;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.junit5.VertxExtension;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.LoggerFactory;

/** The audit log cannot be changed, and a changed or missing entry is found. */
@ExtendWith(VertxExtension.class)
class AuditLogIT {
    private static final Secret SECRET = Secret.of(new byte[32]);
    private static final long DAY = 86_400_000;
    private static final String UNLOCK = "ALTER TABLE gateway.audit DISABLE TRIGGER USER";

    @TempDir
    Path folder;

    private final long now = Clock.SYSTEM.millis();
    private Vertx vertx;
    private Context context;
    private String url;
    private Database connections;
    private GatewayDatabase database;

    @BeforeEach
    void open(Vertx vertx) {
        this.vertx = vertx;
        context = vertx.getOrCreateContext();
        url = TestDatabase.of(folder);
        connections = Database.of(vertx, new DatabaseOptions(url, 2));
        database = new GatewayDatabase(connections, SECRET, "run", 100, Duration.ofDays(3_653), Clock.SYSTEM);
    }

    @Test
    void anEntryCanNeitherBeChangedNorDeleted() {
        add(now, "ann");

        assertThatThrownBy(() -> TestDatabase.run(url, "UPDATE gateway.audit SET user_name = 'bob'"))
                .hasMessageContaining("the audit log cannot be changed");
        assertThatThrownBy(() -> TestDatabase.run(url, "DELETE FROM gateway.audit"))
                .hasMessageContaining("younger than a year");
        assertThatThrownBy(() -> TestDatabase.run(url, "TRUNCATE gateway.audit"))
                .hasMessageContaining("the audit log cannot be changed");
    }

    @Test
    void theCheckNamesTheFirstEntryThatWasChangedByTheOwnerOfTheDatabase() throws Exception {
        for (int i = 0; i < 5; i++) {
            add(now, "ann");
        }
        assertThat(check().fault()).isEmpty();
        assertThat(check().last()).isEqualTo(5);

        TestDatabase.run(url, UNLOCK, "UPDATE gateway.audit SET address = '192.0.2.1' WHERE number = 3");

        assertThat(check().last()).isEqualTo(2);
        assertThat(check().fault()).contains("Entry 3 was modified");
    }

    @Test
    void theCheckNamesMissingEntries() throws Exception {
        for (int i = 0; i < 5; i++) {
            add(now, "ann");
        }
        TestDatabase.run(url, UNLOCK, "DELETE FROM gateway.audit WHERE number IN (2, 3)");
        assertThat(check().fault()).isEqualTo("Entries 2 to 3 are missing");

        TestDatabase.run(url, "DELETE FROM gateway.audit WHERE number = 1");
        assertThat(check().fault()).contains("an earlier entry was removed");
    }

    @Test
    void entriesOfTenYearsAgoAreDeletedAndTheRestIsStillAChain() {
        add(now - 3_700 * DAY, "old");
        add(now - 3_660 * DAY, "old");
        add(now - 3_650 * DAY, "newer");

        on(() -> database.deleteExpired().mapEmpty());

        assertThat(read()).containsExactly("newer", "~gateway");
        assertThat(check().fault()).isEmpty();
        assertThat(check().last()).isEqualTo(4);
    }

    @Test
    void aClockThatJumpsAheadDeletesNothing() {
        add(now - 3_650 * DAY, "ann");
        Clock jumped = new Clock() {
            @Override
            public long nanos() {
                return monotonicNanos() + TimeUnit.DAYS.toNanos(365);
            }

            @Override
            public long monotonicNanos() {
                return Clock.SYSTEM.nanos();
            }
        };
        database = new GatewayDatabase(connections, SECRET, "other", 100, Duration.ofDays(3_653), jumped);

        on(() -> database.deleteExpired().mapEmpty());

        assertThat(read()).containsExactly("ann");
    }

    @Test
    void theSameEntryAtTheSameTimeFromTwoGatewaysIsStoredTwice() {
        GatewayDatabase first = database;
        add(now, "ann");
        database = new GatewayDatabase(connections, SECRET, "other", 100, Duration.ofDays(3_653), Clock.SYSTEM);
        add(now, "bob");
        database = first;

        add(now, "bob");

        assertThat(read()).containsExactly("ann", "bob", "bob");
    }

    @Test
    void textsWithSqlQuotesAndOtherScriptsAreStoredAsTheyAre() {
        List<String> names = List.of("'); DROP TABLE gateway.audit; --", "\"\\$1 %s {}", "名前 🏦", "\ud800");
        names.forEach(name -> add(now, name));

        assertThat(read()).containsExactly(names.get(0), names.get(1), names.get(2), "?");
        assertThat(check().fault()).isEmpty();
    }

    @Test
    void aCallThatTheStopOvertakesIsNoReasonForAWarning() throws IOException {
        Logger tables = (Logger) LoggerFactory.getLogger(Tables.class);
        ListAppender<ILoggingEvent> log = new ListAppender<>();
        log.start();
        tables.addAppender(log);
        try (Folder own = Folder.open(folder.resolve("stopped"))) {
            on(() -> database.stop(vertx, own).compose(stopped -> connections.close()));

            assertThatThrownBy(this::check).matches(Tables::isUnavailable);
        } finally {
            tables.detachAppender(log);
        }

        assertThat(log.list).isEmpty();
    }

    private void add(long time, String user) {
        AuditEntry.Caller caller = new AuditEntry.Caller(user, "trader", "session:s", "127.0.0.1");
        AuditEntry entry = new AuditEntry(0, time, caller, "logIn", "{\"a\":1.50}", AuditEntry.Outcome.UNKNOWN);
        on(() -> database.audit().add(entry));
    }

    private AuditLog.Check check() {
        return on(() -> database.audit().check(0));
    }

    private List<String> read() {
        AuditQuery all = new AuditQuery(0, Long.MAX_VALUE, "", "", List.of(), new AuditQuery.Paging(false, 0, 100));
        return on(() -> database.audit().read(all)).entries().stream()
                .map(entry -> entry.caller().user())
                .toList();
    }

    private <T> T on(Supplier<Future<T>> call) {
        Promise<T> promise = Promise.promise();
        context.runOnContext(run -> call.get().onComplete(promise));
        try {
            return promise.future().await(60, TimeUnit.SECONDS);
        } catch (TimeoutException timeout) {
            throw new IllegalStateException(timeout);
        }
    }
}
