package dev.bourse.history.storage;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;

/** Reads the short answers of queries. */
final class QueryValues {
    private QueryValues() {}

    /** The first column of all rows. */
    static List<String> texts(Statement statement, String query) throws SQLException {
        List<String> texts = new ArrayList<>();
        try (ResultSet rows = statement.executeQuery(query)) {
            while (rows.next()) {
                texts.add(rows.getString(1));
            }
        }
        return texts;
    }

    static boolean isTrue(Statement statement, String query) throws SQLException {
        return texts(statement, query).equals(List.of("true"));
    }
}
