package dev.bourse.gateway.backoffice.store.database;

import dev.bourse.admin.store.database.Tables;
import dev.bourse.database.Database;
import dev.bourse.exchange.protocol.Store;
import dev.bourse.exchange.state.Timelines;
import dev.bourse.gateway.backoffice.store.MarketStore;
import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;
import io.vertx.sqlclient.Tuple;
import java.util.Collection;

/** The row of the market in the database. Runs on the gateway's context. */
record DatabaseMarketStore(Tables tables, String address) implements MarketStore {
    private static final String READ =
            "SELECT id, (SELECT coalesce(max(number), 0) FROM gateway.audit), timelines, output FROM gateway.market";
    private static final String SAVE = """
        UPDATE gateway.market SET timelines = $3, output = CASE WHEN timelines = $2 AND output = $5 THEN $4
            ELSE greatest(output, $4) END
        WHERE id = $1 AND timelines IN ($2, $3)\
        """;
    private static final String DISOWN = """
        WITH destinations AS (DELETE FROM gateway.destinations WHERE account = ANY ($1))
        DELETE FROM gateway.parent_orders WHERE account = ANY ($1) OR firm IS NOT NULL\
        """;

    @Override
    public Store kind() {
        return Store.USERS;
    }

    @Override
    public String name() {
        return "the database " + address;
    }

    @Override
    public String unit() {
        return "audit entry";
    }

    @Override
    public Future<State> read() {
        return tables.probe(READ, Tuple.tuple())
                .map(rows -> rows.stream()
                        .map(row -> new State(
                                row.getLong(0), row.getLong(1), Timelines.parse(row.getString(2)), row.getLong(3)))
                        .findFirst()
                        .orElse(State.ABSENT))
                .recover(failure -> Database.lacksTable(failure)
                        ? Future.succeededFuture(State.ABSENT)
                        : Future.failedFuture(failure));
    }

    @Override
    public Future<?> save(State found, Timelines timelines, long output) {
        return tables.execute(
                SAVE, Tuple.of(found.id(), found.timelines().text(), timelines.text(), output, found.output()));
    }

    @Override
    public Future<?> leaveTimeline(
            State found, long nowMillis, int highestAccount, int skippedAccounts, long skippedIds) {
        return tables.execute(
                "SELECT gateway.leave_timeline($1, $2, $3, $4, $5)",
                Tuple.of(found.timelines().text(), nowMillis, highestAccount, skippedAccounts, skippedIds));
    }

    @Override
    public Future<?> removeDataOf(Collection<Integer> accounts) {
        return tables.execute(DISOWN, Tuple.tuple().addArrayOfInteger(accounts.toArray(Integer[]::new)));
    }

    @Override
    public Future<JsonObject> applied() {
        return tables.execute("SELECT applied::text FROM gateway.market", Tuple.tuple())
                .map(rows -> new JsonObject(rows.iterator().next().getString(0)));
    }

    @Override
    public Future<Void> save(JsonObject applied) {
        return tables.execute("UPDATE gateway.market SET applied = $1::text::json", Tuple.of(applied.encode()))
                .mapEmpty();
    }
}
