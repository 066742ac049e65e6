package dev.bourse.history.query;

import dev.bourse.history.storage.HistoryFolder;
import dev.bourse.tables.DuckDb;
import io.vertx.core.json.JsonArray;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;

/**
 * The program of a {@link QueryProcess}. It reads one query from each line of its input, writes the answer to a file,
 * and prints the outcome. It ends with its input.
 */
final class QueryApplication {
    /** Begins a line with an outcome: {@link #OK}, or the reason of a {@link QueryException}. */
    static final String OUTCOME = "outcome ";

    static final String OK = "OK";

    private QueryApplication() {}

    /** @param arguments the folder of the history, and the file for answers */
    public static void main(String[] arguments) throws IOException, SQLException {
        // Loading DuckDB does not count as the time of a query.
        DuckDb.open(1, 1).close();
        System.out.println(OUTCOME + OK);
        BufferedReader requests = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
        try (HistoryDatabase database = new HistoryDatabase(new HistoryFolder(Path.of(arguments[0])))) {
            for (String line = requests.readLine(); line != null; line = requests.readLine()) {
                System.out.println(OUTCOME + answer(database, new JsonArray(line), Path.of(arguments[1])));
            }
        }
    }

    /** The line of a query. */
    static String request(String sql, QueryLimits limits) {
        return JsonArray.of(sql, limits.time().toMillis(), limits.megabytes(), limits.threads(), limits.rows())
                .encode();
    }

    private static String answer(HistoryDatabase database, JsonArray request, Path file) throws IOException {
        QueryLimits limits = new QueryLimits(
                Duration.ofMillis(request.getLong(1)),
                request.getInteger(2),
                request.getInteger(3),
                request.getLong(4));
        try (Writer out = Files.newBufferedWriter(file)) {
            database.query(request.getString(0), limits, new JsonRows(out));
            return OK;
        } catch (QueryException refused) {
            Files.writeString(file, String.valueOf(refused.getMessage()));
            return refused.reason().name();
        }
    }
}
