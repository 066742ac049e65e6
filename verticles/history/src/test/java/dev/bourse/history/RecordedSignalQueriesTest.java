package dev.bourse.history;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bourse.platform.bus.SignalRequest;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Selects recorded signals. */
class RecordedSignalQueriesTest {
    private static final SignalRequest ALL = new SignalRequest(Optional.of("ACME"), Optional.empty(), 10);

    @Test
    void neutralSignalsOfEveryEngineCanBeLeftOut() throws SQLException {
        assertThat(sequences(ALL.withNeutral(false))).containsExactly(7L, 6L, 5L, 3L, 1L);
    }

    private static List<Long> sequences(SignalRequest request) throws SQLException {
        try (Connection database = DriverManager.getConnection("jdbc:duckdb:");
                Statement statement = database.createStatement()) {
            statement.execute("""
                CREATE TABLE signals AS SELECT epoch_ms(millis) AS time, 'ACME' AS symbol, 0 AS strength, * FROM (VALUES
                  (1000, 1, 'range', '1', 'NEW_HIGH', 'last=1'),
                  (2000, 2, 'range', '1', 'INSIDE', 'last=1'),
                  (3000, 3, 'range', '1', 'NEW_HIGH', NULL),
                  (4000, 4, 'trend', '1', 'FLAT', 'last=1 #neutral'),
                  (60000, 5, 'range', '1', 'NEW_HIGH', 'last=1'),
                  (61000, 6, 'range', '2', 'NEW_HIGH', 'last=1'),
                  (120000, 7, 'range', '1', 'NEW_HIGH', 'last=1'))
                AS t(millis, sequence, engine, version, class, inputs)
                """);
            List<Long> found = new ArrayList<>();
            try (ResultSet rows = statement.executeQuery(RecordedSignalQueries.sql(request))) {
                while (rows.next()) {
                    found.add(rows.getLong("sequence"));
                }
            }
            return found;
        }
    }
}
