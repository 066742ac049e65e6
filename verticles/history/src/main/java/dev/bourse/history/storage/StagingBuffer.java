package dev.bourse.history.storage;

import dev.bourse.history.record.BarVersion;
import dev.bourse.history.table.BarSql;
import dev.bourse.market.bar.BarColumns;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Arrays;
import org.duckdb.DuckDBConnection;
import org.duckdb.DuckDBDataChunkWriter;
import org.duckdb.DuckDBDriver;
import org.duckdb.DuckDBFunctions;
import org.duckdb.DuckDBTableFunction;
import org.duckdb.DuckDBTableFunctionBindInfo;
import org.duckdb.DuckDBTableFunctionCallInfo;
import org.duckdb.DuckDBTableFunctionInitInfo;
import org.duckdb.DuckDBWritableVector;

/**
 * Inserts rows into the table {@code staged} in large batches, through a table function. DuckDB's appender plans a new
 * query for every 2,048 rows, which doubled the cost of staging. Used by one thread.
 */
final class StagingBuffer implements DuckDBTableFunction<Object, Object, Object>, AutoCloseable {
    private static final int ROWS = 32_768;
    private static final int KEYS = 3;

    private final Connection connection;
    private final String[] symbols = new String[ROWS];
    private final long[][] columns = new long[KEYS + BarColumns.WIDTH][ROWS];
    private int size;
    private int position;
    private boolean uncommitted;

    StagingBuffer(Connection connection) throws SQLException {
        // A separate connection, because the rows may come from a running query.
        this.connection = connection.unwrap(DuckDBConnection.class).duplicate();
        this.connection.setAutoCommit(false);
        DuckDBFunctions.tableFunction().withName("buffered").withFunction(this).register(connection);
        // The driver would list each registration until the process exits.
        DuckDBDriver.clearFunctionsRegistry();
    }

    void add(BarVersion row) throws SQLException {
        uncommitted = true;
        symbols[size] = row.symbol();
        columns[0][size] = row.time();
        columns[1][size] = row.until();
        columns[2][size] = row.version();
        for (int column = 0; column < BarColumns.WIDTH; column++) {
            columns[KEYS + column][size] = BarColumns.value(row.record(), column);
        }
        if (++size == ROWS) {
            insert();
        }
    }

    private void insert() throws SQLException {
        try (Statement statement = connection.createStatement()) {
            statement.execute("INSERT INTO staged BY NAME SELECT * REPLACE (epoch_ms(time) AS time) FROM buffered()");
        }
        size = 0;
    }

    /** Makes all rows visible to other connections. */
    void flush() throws SQLException {
        if (uncommitted) {
            insert();
            connection.commit();
            uncommitted = false;
        }
    }

    /** Drops the rows since the last flush. */
    @Override
    public void close() throws SQLException {
        connection.close();
    }

    @Override
    public Object bind(DuckDBTableFunctionBindInfo info) {
        for (String name : ("time, until, version, " + String.join(", ", BarSql.VALUES)).split(", ", -1)) {
            info.addResultColumn(name, Long.class);
        }
        info.addResultColumn("symbol", String.class);
        return this;
    }

    @Override
    public Object init(DuckDBTableFunctionInitInfo info) {
        info.setMaxThreads(1);
        position = 0;
        return this;
    }

    @Override
    public long apply(DuckDBTableFunctionCallInfo info, DuckDBDataChunkWriter chunk) {
        int count = (int) Math.min(chunk.capacity(), size - position);
        for (int column = 0; column < columns.length; column++) {
            DuckDBWritableVector vector = chunk.vector(column);
            for (int row = 0; row < count; row++) {
                vector.setLong(row, columns[column][position + row]);
            }
        }
        chunk.vector(columns.length).setStrings(0, Arrays.copyOfRange(symbols, position, position + count));
        position += count;
        return count;
    }
}
