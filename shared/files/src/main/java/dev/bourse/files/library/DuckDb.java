package dev.bourse.files.library;

import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;

/**
 * Opens databases in memory. The first one loads DuckDB's library, which takes a second or more, so nothing calls this
 * while a process starts.
 */
public final class DuckDb {
    private DuckDb() {}

    /** A text as a literal of SQL. */
    public static String literal(String text) {
        return "'" + text.replace("'", "''") + "'";
    }

    /** The name of a column in SQL. */
    public static String identifier(String name) {
        return '"' + name.replace("\"", "\"\"") + '"';
    }

    /** A literal for functions that read files. It matches this file only, even if the name has wildcards. */
    public static String file(Path path) {
        return literal(path.toAbsolutePath().toString().replaceAll("[*?\\[]", "[$0]"));
    }

    /**
     * Opens an empty database.
     *
     * @param megabytes memory for queries and results
     * @param threads threads of a query, the caller's included
     */
    public static Connection open(int megabytes, int threads) throws SQLException {
        Connection connection = DriverManager.getConnection("jdbc:duckdb:");
        try (Statement statement = connection.createStatement()) {
            statement.execute("SET memory_limit = '" + megabytes + "MB'");
            statement.execute("SET threads = " + threads);
            statement.execute("SET TimeZone = 'UTC'");
            // Nothing is downloaded.
            statement.execute("SET autoinstall_known_extensions = false");
            return connection;
        } catch (SQLException failure) {
            connection.close();
            throw failure;
        }
    }
}
