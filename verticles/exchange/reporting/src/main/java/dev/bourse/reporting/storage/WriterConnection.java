package dev.bourse.reporting.storage;

import dev.bourse.database.Database;
import dev.bourse.exchange.state.Timelines;
import dev.bourse.reporting.model.ReportedOrder;
import dev.bourse.reporting.model.Rewind;
import dev.bourse.reporting.model.RowBatch;
import dev.bourse.reporting.model.StoredState;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.sqlclient.Row;
import io.vertx.sqlclient.RowSet;
import io.vertx.sqlclient.SqlConnection;
import io.vertx.sqlclient.Tuple;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The connections of the only writer. One holds its lock, and the others write. A batch begins while the one before it
 * is still being written, so that the server uses two processors. Batches commit in their order. Runs on one event
 * loop.
 */
final class WriterConnection implements ReportDatabase.Connection {

    /** The number of batches that may be written at the same time. */
    static final int MAX_BATCHES = 2;

    private static final Logger LOG = LoggerFactory.getLogger(WriterConnection.class);
    private static final long WRITE_SECONDS = 120;
    private static final long DAY_MICROS = Duration.ofDays(1).toNanos() / 1_000;
    /** Partitions that are created ahead of time. */
    private static final int DAYS_AHEAD = 7;
    /** Days whose ledger is kept in single entries, so that balances of the last days can be computed. */
    private static final int DAYS_OF_ENTRIES = 7;

    private final Vertx vertx;
    private final SqlConnection connection;
    private final List<BatchConnection> all;
    private final Deque<BatchConnection> idle;
    private final Set<Long> days = new HashSet<>();
    private Future<?> lastChange = Future.succeededFuture();
    private Future<?> lastPartitionChange = lastChange;

    private interface BlockingCall {
        void run() throws SQLException;
    }

    WriterConnection(SqlConnection connection, Database database) {
        vertx = database.vertx();
        all = Stream.generate(() -> new BatchConnection(database))
                .limit(MAX_BATCHES)
                .toList();
        idle = new ArrayDeque<>(all);
        this.connection = connection;
    }

    @Override
    public void onClosed(Runnable handler) {
        connection.closeHandler(closed -> handler.run());
    }

    @Override
    public Future<Boolean> lock() {
        return connection
                .query(Statements.LOCK)
                .execute()
                .map(rows -> rows.iterator().next().getBoolean(0));
    }

    /**
     * The position is read first, so that a late commit of the previous writer makes this writer's first write fail.
     */
    @Override
    public Future<StoredState> load(int session) {
        Future<Row> position = connection
                .query(Statements.POSITION)
                .execute()
                .map(rows -> rows.iterator().next());
        Future<RowSet<Row>> instruments =
                connection.query(Statements.INSTRUMENTS).execute();
        Future<RowSet<Row>> orders = connection.query(Statements.OPEN_ORDERS).execute();
        Future<RowSet<Row>> gaps = connection.query(Statements.GAPS).execute();
        return Future.all(position, instruments, orders, gaps)
                .map(done -> new StoredState(
                        session,
                        position.result().getLong(0),
                        position.result().getLong(2),
                        position.result().getLong(1),
                        Timelines.parse(position.result().getString(3)),
                        list(gaps.result(), row -> new StoredState.Gap(row.getLong(0), row.getLong(1))),
                        list(instruments.result(), WriterConnection::instrument),
                        list(orders.result(), WriterConnection::order)));
    }

    @Override
    public Future<Void> write(RowBatch batch) {
        if (!days.containsAll(batch.days())) {
            changePartitions(() -> createDays(batch.days()));
        }
        BatchConnection own = idle.pop();
        Future<?> earlier = lastChange;
        Future<Void> written = lastPartitionChange
                .compose(ready -> blocking(() -> own.begin(batch)))
                .compose(begun -> earlier)
                .compose(inTurn -> blocking(() -> own.commit(batch)))
                .andThen(done -> idle.push(own));
        lastChange = written;
        return written.timeout(WRITE_SECONDS, TimeUnit.SECONDS);
    }

    /** There is no timeout, because it reads all retained orders. */
    @Override
    public Future<Void> rewind(Rewind rewind) {
        Future<Void> done =
                lastChange.compose(inTurn -> blocking(() -> all.getFirst().rewind(rewind)));
        lastChange = done;
        return done;
    }

    @Override
    public void maintain(long time, ReportRetention retention) {
        long today = Math.floorDiv(time, DAY_MICROS);
        Set<Long> ahead = new HashSet<>();
        for (int day = 0; day <= DAYS_AHEAD; day++) {
            ahead.add(today + day);
        }
        changePartitions(() -> createDays(ahead)
                .compose(created -> carry(today, retention.maxDailyRows()))
                .compose(carried ->
                        call(Statements.DROP_DAYS, today - retention.age().toDays()))
                .onSuccess(dropped -> days.clear())
                .compose(dropped ->
                        call(Statements.DROP_TAX_LOTS, today - retention.age().toDays()))
                .compose(dropped -> call(
                        Statements.DROP_MARKED_ORDERS, today - retention.age().toDays()))
                .onFailure(failure ->
                        LOG.warn("partition maintenance failed, retrying in an hour: {}", failure.getMessage()))
                .otherwiseEmpty());
    }

    /**
     * Old rows are thinned out one round after their sums are carried forward, so that no reconciliation is still
     * adding up rows that are being deleted.
     */
    private Future<RowSet<Row>> carry(long today, int maxDailyRows) {
        return maxDailyRows == 0
                ? call(Statements.CARRY, today - DAYS_OF_ENTRIES)
                : call(Statements.THIN, maxDailyRows).compose(thinned -> call(Statements.CARRY, today));
    }

    @Override
    public Future<Void> close() {
        return Future.join(all.stream().map(each -> blocking(each::abort)).toList())
                .<Void>mapEmpty()
                .eventually(connection::close);
    }

    /** Such a change can lock whole tables, so it runs between two batches. */
    private void changePartitions(Supplier<Future<?>> change) {
        lastChange = lastChange.compose(done -> change.get());
        lastPartitionChange = lastChange;
    }

    private Future<Void> blocking(BlockingCall call) {
        return vertx.executeBlocking(
                () -> {
                    call.run();
                    return null;
                },
                false);
    }

    private Future<?> createDays(Set<Long> wanted) {
        Future<?> done = Future.succeededFuture();
        for (long day : wanted) {
            if (!days.contains(day)) {
                done = done.compose(before -> call(Statements.CREATE_DAY, day)).onSuccess(created -> days.add(day));
            }
        }
        return done;
    }

    private Future<RowSet<Row>> call(String function, long argument) {
        return connection.preparedQuery(function).execute(Tuple.of(argument));
    }

    private static <T> List<T> list(RowSet<Row> rows, Function<Row, T> reading) {
        List<T> found = new ArrayList<>();
        rows.forEach(row -> found.add(reading.apply(row)));
        return found;
    }

    private static StoredState.StoredInstrument instrument(Row row) {
        return new StoredState.StoredInstrument(
                row.getInteger(0), row.getInteger(1), row.getInteger(2), row.getLong(3));
    }

    private static ReportedOrder order(Row row) {
        ReportedOrder order = new ReportedOrder(
                row.getLong(0), row.getLong(1), row.getInteger(2), row.getInteger(3), row.getBoolean(4));
        order.type = row.getString(5);
        order.price = row.getLong(6);
        order.quantity = row.getLong(7);
        order.filled = row.getLong(8);
        order.value = row.getLong(9);
        order.bid = row.getLong(10);
        order.ask = row.getLong(11);
        order.resting = row.getBoolean(12);
        order.stopPrice = row.getLong(13);
        order.timeInForce = row.getString(14);
        order.accepted = row.getLong(15);
        order.changed = row.getLong(16);
        return order;
    }
}
