package dev.bourse.admin.store.database;

import dev.bourse.admin.identity.AccountClaim;
import dev.bourse.admin.identity.User;
import dev.bourse.admin.store.UserStore;
import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;
import io.vertx.sqlclient.Row;
import io.vertx.sqlclient.RowSet;
import io.vertx.sqlclient.Tuple;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The users in the database. Runs on the gateway's context. */
final class DatabaseUserStore implements UserStore {
    private static final Logger LOG = LoggerFactory.getLogger(DatabaseUserStore.class);
    private static final String CREATE = """
        INSERT INTO gateway.users AS known (name, version, account, content, sign_in_name)
        VALUES ($1, $2, $3, $4::text::json, $5)
        ON CONFLICT (name) DO UPDATE
        SET version = excluded.version, account = excluded.account, content = excluded.content,
            sign_in_name = excluded.sign_in_name
        WHERE known.content IS NULL\
        """;
    private static final String CHANGE = """
        UPDATE gateway.users SET version = $2, account = $3, content = $4::text::json, sign_in_name = $5
        WHERE name = $1 AND version = $2 - 1 AND content IS NOT NULL\
        """;
    private static final String REMOVE = """
        WITH removed AS (SELECT name FROM gateway.users WHERE name = $1 AND version = $2 AND content IS NOT NULL),
            documents AS (DELETE FROM gateway.documents WHERE user_name IN (TABLE removed)),
            preferences AS (DELETE FROM gateway.preferences WHERE user_name IN (TABLE removed))
        UPDATE gateway.users SET account = NULL, content = NULL, sign_in_name = NULL
        WHERE name = $1 AND version = $2 AND content IS NOT NULL\
        """;

    private static final String NEXT_ACCOUNT =
            "UPDATE gateway.market SET last_account = greatest(last_account, $1) + 1 RETURNING last_account";

    private final Tables tables;
    private final Supplier<Future<Void>> catchUp;
    private final Supplier<Future<Void>> load;
    /** The users that the first read has found. They are reported in the order of their creation. */
    private @Nullable Map<String, User> loaded = new HashMap<>();

    private @Nullable Listener listener;

    /**
     * @param catchUp reads the changes of all gateways, which come back to {@link #onUser}
     * @param load does the same, and waits until the database answers
     */
    DatabaseUserStore(Tables tables, Supplier<Future<Void>> catchUp, Supplier<Future<Void>> load) {
        this.tables = tables;
        this.catchUp = catchUp;
        this.load = load;
    }

    @Override
    public Future<Void> follow(Listener follower) {
        listener = follower;
        return load.get().onSuccess(read -> {
            Collection<User> found = loaded == null ? List.of() : loaded.values();
            loaded = null;
            found.stream().sorted(Comparator.comparingLong(User::createdMillis)).forEach(follower::onSaved);
        });
    }

    @Override
    public Future<Void> save(User user) {
        Tuple values = Tuple.of(
                user.name(),
                user.version(),
                user.claim().map(AccountClaim::account).orElse(null),
                UserJson.write(user),
                user.credentials().signInName().orElse(null));
        return stored(user, tables.execute(user.version() == 1 ? CREATE : CHANGE, values));
    }

    @Override
    public Future<Void> remove(User user) {
        return stored(user, tables.execute(REMOVE, Tuple.of(user.name(), user.version())));
    }

    @Override
    public Future<Integer> nextAccount(int above) {
        return tables.execute(NEXT_ACCOUNT, Tuple.of(above))
                .map(rows -> rows.iterator().next().getInteger(0));
    }

    /** Applies a change that a gateway has stored. */
    void onUser(String name, @Nullable String json) {
        User user;
        try {
            user = json == null ? null : UserJson.read(new JsonObject(json));
        } catch (RuntimeException damaged) {
            LOG.error("user {} has an invalid database record and cannot log in", name, damaged);
            user = null;
        }
        Map<String, User> loading = loaded;
        if (loading != null && user != null) {
            loading.put(name, user);
        } else if (loading != null) {
            loading.remove(name);
        } else if (listener != null && user != null) {
            listener.onSaved(user);
        } else if (listener != null) {
            listener.onRemoved(name);
        }
    }

    /** Reports the change to the listener before the future completes. After a conflict, reports the newer change. */
    private Future<Void> stored(User user, Future<RowSet<Row>> change) {
        return change.map(rows -> rows.rowCount() == 1)
                .recover(failure ->
                        Tables.isDuplicate(failure) ? Future.succeededFuture(false) : Future.failedFuture(failure))
                .compose(stored -> catchUp.get()
                        .compose(read -> stored
                                ? Future.succeededFuture()
                                : Future.failedFuture(new ConflictException(user.name()))));
    }
}
