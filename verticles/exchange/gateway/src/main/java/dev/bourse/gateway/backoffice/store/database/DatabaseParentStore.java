package dev.bourse.gateway.backoffice.store.database;

import dev.bourse.admin.store.database.Tables;
import dev.bourse.gateway.backoffice.store.ParentStore;
import io.vertx.core.Future;
import io.vertx.sqlclient.Row;
import io.vertx.sqlclient.Tuple;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/** Parent orders and routing decisions in the database. Runs on the gateway's context. */
final class DatabaseParentStore implements ParentStore {
    /** Deletes orders that have ended, with their decisions. */
    static final String DELETE_OLD = "DELETE FROM gateway.parent_orders WHERE created < $1 AND due IS NULL";

    private static final String ADD =
            "SELECT * FROM gateway.add_parent_order($1, nullif($2, ''), $3, $4, $5, $6, nullif($7, 0))";
    private static final String SELECT = "SELECT id, version, content FROM gateway.parent_orders WHERE ";
    private static final String PAGE = "(account = $1 OR firm = $1) AND id > $2 ORDER BY id LIMIT $3";
    private static final String REPLACE =
            "UPDATE gateway.parent_orders SET version = version + 1, content = $3, due = $4 WHERE id = $1 AND version"
                    + " = $2";
    private static final String REPLACE_WITH_DECISION = """
        WITH replaced AS (%s RETURNING id)
        INSERT INTO gateway.routing_decisions SELECT id, $5, $6, $7, $8 FROM replaced
        ON CONFLICT (parent, number) DO UPDATE SET results = excluded.results
        """.formatted(REPLACE);
    private static final String DECISIONS = """
        SELECT number, content, seal, results FROM gateway.routing_decisions
        WHERE parent = $1 AND number > $2 ORDER BY number LIMIT $3
        """;
    private static final String NEXT_DUE =
            "SELECT due FROM gateway.parent_orders WHERE due IS NOT NULL ORDER BY due LIMIT 1";
    private static final String CLAIM = """
        UPDATE gateway.parent_orders SET due = $2 WHERE id = ANY (ARRAY(
            SELECT id FROM gateway.parent_orders WHERE due <= $1 ORDER BY due LIMIT $3 FOR UPDATE SKIP LOCKED))
        RETURNING id, version, content
        """;

    private final Tables tables;

    DatabaseParentStore(Tables tables) {
        this.tables = tables;
    }

    @Override
    public Future<Added> add(Draft draft, int maxOpen) {
        Tuple values = Tuple.of(
                draft.account(),
                draft.clientOrderId(),
                draft.request(),
                draft.content(),
                draft.time(),
                maxOpen,
                draft.firm());
        return tables.execute(ADD, values).map(rows -> {
            Row row = rows.iterator().next();
            Long id = row.getLong("parent");
            String earlier = row.getString("earlier_request");
            if (id == null) {
                throw ParentStore.tooMany(maxOpen);
            }
            return earlier == null ? new Added(id, false) : Added.again(id, earlier, draft);
        });
    }

    @Override
    public Future<Optional<Stored>> read(long id) {
        return orders(SELECT + "id = $1", Tuple.of(id))
                .map(found -> found.stream().findFirst());
    }

    @Override
    public Future<List<Stored>> list(int account, boolean onlyOpen, long after, int limit) {
        return orders(SELECT + (onlyOpen ? "due IS NOT NULL AND " : "") + PAGE, Tuple.of(account, after, limit));
    }

    @Override
    public Future<Boolean> replace(Stored order, OptionalLong due, Optional<Sealed> decision) {
        Tuple values = Tuple.of(order.id(), order.version(), order.content(), due.isPresent() ? due.getAsLong() : null);
        decision.ifPresent(made -> values.addInteger(made.number())
                .addString(made.content())
                .addString(made.seal())
                .addString(made.results()));
        return tables.execute(decision.isPresent() ? REPLACE_WITH_DECISION : REPLACE, values)
                .map(rows -> rows.rowCount() == 1);
    }

    @Override
    public Future<List<Sealed>> decisions(long id, int after, int limit) {
        return tables.execute(DECISIONS, Tuple.of(id, after, limit))
                .map(rows -> rows.stream()
                        .map(row -> new Sealed(row.getInteger(0), row.getString(1), row.getString(2), row.getString(3)))
                        .toList());
    }

    @Override
    public Future<OptionalLong> nextDue() {
        return tables.execute(NEXT_DUE, Tuple.tuple())
                .map(rows -> rows.stream().mapToLong(row -> row.getLong(0)).findFirst());
    }

    @Override
    public Future<List<Stored>> claim(long now, long until, int limit) {
        return orders(CLAIM, Tuple.of(now, until, limit));
    }

    private Future<List<Stored>> orders(String sql, Tuple values) {
        return tables.execute(sql, values)
                .map(rows -> rows.stream()
                        .map(row -> new Stored(row.getLong(0), row.getLong(1), row.getString(2)))
                        .toList());
    }
}
