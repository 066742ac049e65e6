package dev.bourse.reporting.storage;

import dev.bourse.database.Database;
import dev.bourse.exchange.state.ExchangeState;
import dev.bourse.exchange.state.Timelines;
import dev.bourse.reporting.model.Rewind;
import dev.bourse.reporting.model.RowBatch;
import dev.bourse.reporting.model.Rows;
import dev.bourse.reporting.model.Symbols;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.postgresql.PGConnection;
import org.postgresql.copy.CopyIn;

/**
 * Writes each batch in one transaction. It uses JDBC, because the client of Vert.x has no {@code COPY}. Blocks. One
 * thread writes at a time, and any thread may abort. After a failure, the connection must be aborted.
 */
final class BatchConnection {
    /** The server works on these rows while the next ones are encoded. */
    private static final int ROWS_OF_A_MESSAGE = 1_000;

    private final Database database;
    private volatile @Nullable Connection connected;
    private volatile boolean aborted;

    BatchConnection(Database database) {
        this.database = database;
    }

    /** Begins the transaction with the new rows, which do not depend on earlier batches. */
    void begin(RowBatch batch) throws SQLException {
        copy("orders", batch.acceptedOrders());
        copy("executions", batch.executions());
        copy("transfers", batch.transfers());
    }

    /** Writes the other rows and the position. Fails unless the database ends with the batch before this one. */
    void commit(RowBatch batch) throws SQLException {
        move(batch.before(), batch.output(), batch.time(), batch.checksum(), batch.timelines());
        add(Statements.ADD_ASSETS, batch.assets());
        add(Statements.ADD_INSTRUMENTS, batch.instruments());
        add(Statements.ADD_FINER_TICKS, batch.finerTicks());
        rename(batch.symbols());
        add(Statements.ADD_FIRM_ACCOUNTS, batch.firmAccounts());
        add(Statements.ADD_MARKED_ORDERS, batch.markedOrders());
        add(Statements.ADD_BASE_FEES, batch.baseFees());
        add(Statements.ADD_DEPOSIT_COSTS, batch.depositCosts());
        add(Statements.ADD_ADJUSTED_INSTRUMENTS, batch.adjustedInstruments());
        add(Statements.ADD_AMENDED_TRADES, batch.amendedTrades());
        if (batch.statedBalances().isPresent()) {
            long firstMissed = batch.before() + 1;
            List<Object> stated = new ArrayList<>(batch.statedBalances().get().arrays());
            stated.addAll(List.of(batch.time(), firstMissed, firstMissed));
            update(Statements.ADJUST_BALANCES, stated);
            update(Statements.ADD_GAP, List.of(firstMissed, batch.statedOutput(), batch.time()));
        }
        add(Statements.PUT_ORDERS, batch.orders());

        add(Statements.CHANGE_BALANCES, batch.balances());
        add(Statements.MERGE_CANDLES, batch.candles());
        if (batch.amendedTrades().size() > 0) {
            update(Statements.RESTATE_CANDLES, List.of(batch.before()));
        }
        connection().commit();
    }

    /** Takes back outputs in one transaction. Fails unless the database ends where the rewind expects it. */
    void rewind(Rewind rewind) throws SQLException {
        ExchangeState state = rewind.state();
        move(rewind.stored().output(), state.number(), state.time(), 0, state.timelines());
        int abandoned = rewind.stored().timelines().current().number();
        update(Statements.REWIND, List.of(state.number(), rewind.fork(), state.time(), abandoned));
        Rewind.Kept kept = rewind.kept();
        update(Statements.REFILL_BALANCES, kept.balances().arrays());
        update(Statements.REFILL_ORDERS, kept.owners().arrays());
        update(Statements.REWIND_THINNING, List.of());
        List<Object> orders = new ArrayList<>(kept.orders().arrays());
        orders.add(state.number());
        update(Statements.RESTATE_ORDERS, orders);
        update(Statements.KEEP_FINER_TICKS, List.of(state.number()));
        update(Statements.REWIND_AMENDMENTS, List.of(state.number(), state.time()));
        update(Statements.KEEP_INSTRUMENTS, kept.instruments().arrays());
        update(Statements.REWIND_TAX_LOTS, List.of(state.number(), state.number()));
        update(Statements.REWIND_BASE_FEES, List.of(state.number()));
        update(Statements.REWIND_MARKED_ORDERS, List.of(state.number()));
        update(Statements.KEEP_ASSETS, kept.assets().arrays());
        rename(kept.symbols());
        update(Statements.KEEP_FIRM_ACCOUNTS, kept.firmAccounts().arrays());
        connection().commit();
    }

    private void rename(Symbols symbols) throws SQLException {
        add(Statements.RENAME.formatted("assets"), symbols.assets());
        add(Statements.RENAME.formatted("instruments"), symbols.instruments());
        add(Statements.ADD_FORMER_SYMBOLS, symbols.former());
    }

    private void move(long from, long to, long time, long checksum, Timelines timelines) throws SQLException {
        if (update(Statements.MOVE_POSITION, List.of(to, time, checksum, timelines.text(), from)) != 1) {
            throw new SQLException("another process has written outputs after " + from);
        }
    }

    /** Closes the socket, so that the server rolls back and a waiting write fails. */
    void abort() throws SQLException {
        aborted = true;
        Connection current = connected;
        if (current != null) {
            current.abort(Runnable::run);
        }
    }

    private Connection connection() throws SQLException {
        Connection current = connected;
        if (current == null) {
            current = database.connectBlocking();
            connected = current;
            if (aborted) {
                abort();
            }
            current.setAutoCommit(false);
        }
        return current;
    }

    private void add(String statement, Rows rows) throws SQLException {
        if (rows.size() > 0) {
            update(statement, rows.arrays());
        }
    }

    private int update(String statement, List<Object> values) throws SQLException {
        try (PreparedStatement prepared = connection().prepareStatement(statement)) {
            for (int i = 0; i < values.size(); i++) {
                prepared.setObject(i + 1, values.get(i));
            }
            prepared.execute();
            return prepared.getUpdateCount();
        }
    }

    private void copy(String table, Rows rows) throws SQLException {
        if (rows.size() == 0) {
            return;
        }
        CopyIn copy = connection()
                .unwrap(PGConnection.class)
                .getCopyAPI()
                .copyIn("COPY reporting." + table + " FROM STDIN (FORMAT binary)");
        CopyEncoder encoder = new CopyEncoder(rows);
        while (encoder.hasNext()) {
            int length = encoder.next(ROWS_OF_A_MESSAGE);
            copy.writeToCopy(encoder.bytes(), 0, length);
        }
        copy.endCopy();
    }
}
