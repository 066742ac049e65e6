package dev.bourse.history.query;

import dev.bourse.files.library.DuckDb;
import dev.bourse.history.confine.Confinement;
import dev.bourse.history.storage.HistoryFolder;
import dev.bourse.platform.http.FormulaFilter;
import io.vertx.core.json.JsonArray;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.function.Function;

/**
 * The program of a {@link QueryProcess}. It confines itself, reads one query from each line of its input, and prints a
 * line with the query's id, its outcome and its answer. It ends with its input.
 */
final class QueryApplication {
    /** The id of the first line. Its answer says why the process is not confined, and is empty if it is. */
    static final String STARTED = "started";

    /** An outcome, like the reasons of a {@link QueryException}. */
    static final String OK = "OK";

    private QueryApplication() {}

    /** @param arguments the folder of the history, and the folder to which DuckDB unpacks its library */
    public static void main(String[] arguments) throws Exception {
        serve(arguments, HistoryDatabase::new);
    }

    static void serve(String[] arguments, Function<HistoryFolder, HistoryDatabase> databases) throws Exception {
        PrintStream out = new PrintStream(System.out, true, StandardCharsets.UTF_8);
        HistoryFolder history = new HistoryFolder(Path.of(arguments[0]));
        BufferedReader requests = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
        // Loading DuckDB writes a file, and does not count as the time of a query.
        DuckDb.open(1, 1).close();
        List<String> faults = Confinement.enter(Path.of(arguments[1]), history.path());
        print(out, STARTED, OK + " " + JsonArray.of(String.join(", ", faults)));
        try (HistoryDatabase database = databases.apply(history)) {
            String lastUser = "";
            for (String line = requests.readLine(); line != null; line = requests.readLine()) {
                JsonArray request = new JsonArray(line);
                if (!lastUser.equals(request.getString(1))) {
                    // Nothing that a user has done to the database may reach the next user.
                    database.reset();
                    lastUser = request.getString(1);
                }
                print(out, request.getString(0), answer(database, request));
            }
        }
    }

    /** The line of a query. */
    static String request(String id, QueryProcess.User user, String sql, QueryLimits limits) {
        return JsonArray.of(
                        id,
                        user.name(),
                        sql,
                        limits.time().toMillis(),
                        limits.megabytes(),
                        limits.threads(),
                        limits.rows(),
                        user.formulas().json())
                .encode();
    }

    /** Begins a new line first, because a query can make DuckDB print half of one. */
    private static void print(PrintStream out, String id, String answer) {
        out.print("\n" + id + " ");
        out.print(answer);
        out.print('\n');
    }

    private static String answer(HistoryDatabase database, JsonArray request) {
        QueryLimits limits = new QueryLimits(
                Duration.ofMillis(request.getLong(3)),
                request.getInteger(4),
                request.getInteger(5),
                request.getLong(6));
        try {
            Answer rows = new Answer();
            database.query(
                    request.getString(2),
                    limits,
                    FormulaFilter.of(request.getJsonObject(7)),
                    new JsonRows(rows.append(OK + " ")));
            return rows.toString();
        } catch (QueryException refused) {
            return refused.reason() + " " + JsonArray.of(String.valueOf(refused.getMessage()));
        } catch (IOException failure) {
            return "FAILED " + JsonArray.of(failure.toString());
        }
    }

    /** JSON of a bounded length, in one line. */
    private static final class Answer extends StringWriter {
        @Override
        public void write(String text) {
            if (getBuffer().length() + text.length() > QueryException.MAX_RESULT_BYTES) {
                throw QueryException.resultTooLarge();
            }
            super.write(text.replace('\n', ' '));
        }
    }
}
