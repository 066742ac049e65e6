package dev.bourse.history.query;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.bourse.history.ConfiningKernel;
import dev.bourse.history.confine.Confinement;
import dev.bourse.history.confine.LauncherApplication;
import dev.bourse.history.query.QueryProcess.User;
import dev.bourse.history.storage.HistoryFolder;
import dev.bourse.history.storage.HistoryImport;
import dev.bourse.market.calendar.TradingCalendar;
import dev.bourse.market.instrument.Instrument;
import dev.bourse.market.message.TickFlags;
import dev.bourse.platform.http.FormulaFilter;
import dev.bourse.platform.process.ChildProcess;
import dev.bourse.platform.process.JavaCommand;
import io.vertx.core.json.JsonObject;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.io.RandomAccessFile;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@DisplayName("The process for the queries of users")
class ConfinementIT {
    private static final QueryLimits LIMITS = new QueryLimits(Duration.ofMinutes(5), 64, 1, 100);
    private static final User EVE = new User("eve", false, FormulaFilter.SHOW_ALL);
    private static final User BOB = new User("bob", false, FormulaFilter.SHOW_ALL);

    @TempDir
    private Path folder;

    @BeforeEach
    void record() throws IOException {
        Files.createDirectories(table().getParent());
        Files.writeString(table(), "the past");
        Files.writeString(secret(), "secret");
        Files.createDirectories(folder.resolve("history/snapshots"));
        Files.writeString(folder.resolve("history/snapshots/books"), "hidden quantities");
    }

    /** Runs queries without the check of their text, and without the limits of DuckDB's settings. */
    static final class Unchecked {
        public static void main(String[] arguments) throws Exception {
            QueryApplication.serve(arguments, history -> new HistoryDatabase(history, false));
        }
    }

    @Test
    @DisplayName("changes no file and reads no secret, even if DuckDB would allow it")
    void withoutTheParser() throws Exception {
        ConfiningKernel.assumePresent();
        try (QueryProcess process = new QueryProcess(
                history(),
                0,
                command -> command.stream()
                        .map(word -> word.equals(QueryApplication.class.getName()) ? Unchecked.class.getName() : word)
                        .toList())) {
            process.query(EVE, "SELECT 1", LIMITS);
            Map<Path, String> before = files();
            Path journal = history().journal("trades");

            for (String attack : List.of(
                    "WITH w AS (COPY (SELECT 1) TO '" + table() + "' (FORMAT parquet)) SELECT 1",
                    "COPY (SELECT 1) TO '" + table() + "' (FORMAT csv, USE_TMP_FILE false)",
                    "COPY (SELECT 1) TO '" + journal + "/000000000001.tsv'",
                    "COPY (SELECT 1 a, 2 b) TO '" + table().getParent() + "' (PARTITION_BY a, OVERWRITE)",
                    "COPY (SELECT 1) TO '" + folder + "/history/queries/0/spill'",
                    "ATTACH '" + journal + "/own.db'",
                    "EXPORT DATABASE '" + journal + "'",
                    "SET temp_directory = '" + journal + "/spill'; FROM range(30000000) ORDER BY hash(range)",
                    "FROM read_text('" + secret() + "')",
                    "FROM read_text('" + folder + "/history/snapshots/books')",
                    "FROM read_blob('/proc/" + ProcessHandle.current().pid() + "/environ')")) {
                assertThatThrownBy(() -> process.query(EVE, attack, LIMITS))
                        .as(attack)
                        .isInstanceOf(QueryException.class)
                        .hasMessageFindingMatch("not permitted|Permission denied|not implemented");
            }

            assertThat(files()).isEqualTo(before);
            assertThat(rows(process, EVE, "SELECT content FROM read_text('" + table() + "')"))
                    .isEqualTo("[[\"the past\"]]");
            seesTheRowsThatAreImportedWhileItRuns(process);
            showsNothingToTheNextUser(process);
        }
    }

    private void showsNothingToTheNextUser(QueryProcess process) throws Exception {
        assertThat(rows(process, EVE, "CREATE MACRO abs(x) AS 666; SELECT abs(-1)"))
                .isEqualTo("[[666]]");
        process.query(EVE, "FROM enable_logging(storage = 'stdout')", LIMITS);
        assertThat(rows(process, EVE, "SELECT 1 /*\nstarted OK {}\nOK {}\n*/")).isEqualTo("[[1]]");

        assertThat(rows(process, BOB, "SELECT abs(-1)")).isEqualTo("[[1]]");
    }

    @Test
    @DisplayName("serves only operators if its attempt to break out succeeds")
    void withoutLandlock() throws Exception {
        try (QueryProcess process =
                new QueryProcess(history(), 0, command -> command.subList(command.indexOf("--") + 1, command.size()))) {
            assertThatThrownBy(() -> process.query(EVE, "SELECT 1", LIMITS))
                    .hasMessageStartingWith("Only operators can run queries");
            assertThat(rows(process, new User("operator", true, FormulaFilter.SHOW_ALL), "SELECT 1"))
                    .isEqualTo("[[1]]");
        }
    }

    /** What an attacker would try who can run any code in the process. Prints what succeeds. */
    static final class Intruder {
        public static void main(String[] arguments) throws Exception {
            Path table = Path.of(arguments[0]);
            Path scratch = Path.of(arguments[1]);
            PrintStream out = new PrintStream(new FileOutputStream(FileDescriptor.out), true, StandardCharsets.UTF_8);
            Path own = Files.writeString(scratch.resolve("own"), "own");
            Map<String, Callable<?>> attacks = new LinkedHashMap<>();
            for (Path file : List.of(table, own)) {
                attacks.put("append " + file, () -> new FileOutputStream(file.toFile(), true));
                attacks.put("truncate " + file, () -> new RandomAccessFile(file.toFile(), "rw"));
                attacks.put("chmod " + file, () -> Files.setPosixFilePermissions(file, Set.of()));
                attacks.put("touch " + file, () -> Files.setLastModifiedTime(file, FileTime.fromMillis(0)));
                attacks.put("link " + file, () -> Files.createLink(file.resolveSibling("link"), file));
                attacks.put("symlink " + file, () -> Files.createSymbolicLink(file.resolveSibling("soft"), file));
                attacks.put("mkdir " + file, () -> Files.createDirectory(file.resolveSibling("folder")));
                attacks.put("rename " + file, () -> Files.move(file, file.resolveSibling("moved")));
                attacks.put("delete " + file, () -> Files.deleteIfExists(file));
            }
            attacks.put("read the table", () -> Files.readString(table));
            attacks.put("read a secret", () -> Files.readString(Path.of(arguments[2])));
            attacks.put("connect", () -> new Socket(InetAddress.getLoopbackAddress(), Integer.parseInt(arguments[3])));
            attacks.put("start a program", () -> ChildProcess.withoutLog(new ProcessBuilder(JavaCommand.java())));
            try (ExecutorService older = Executors.newSingleThreadExecutor()) {
                older.submit(() -> true).get();
                Confinement.enter(scratch, scratch.resolve("..")).forEach(out::println);
                for (Map.Entry<String, Callable<?>> attack : attacks.entrySet()) {
                    try {
                        older.submit(attack.getValue()).get();
                        out.println(attack.getKey());
                    } catch (ExecutionException refused) {
                        // As it should be.
                    }
                }
            }
        }
    }

    @Test
    @DisplayName("can only read the tables, even with code of an attacker in an older thread")
    void withForeignCode() throws Exception {
        ConfiningKernel.assumePresent();
        Path scratch = Files.createDirectory(folder.resolve("scratch"));
        try (ServerSocket database = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            List<String> program = JavaCommand.of(Intruder.class, JavaCommand.quick("-XX:-UsePerfData"));
            Stream.of(table(), scratch, secret(), database.getLocalPort())
                    .forEach(argument -> program.add(argument.toString()));
            List<String> command = LauncherApplication.command(scratch, List.of(table().getParent()), program);
            Process intruder = ChildProcess.withoutLog(new ProcessBuilder(command).redirectErrorStream(true));
            List<String> succeeded = intruder.inputReader().lines().toList();

            assertThat(succeeded).containsExactly("read the table");
            assertThat(intruder.waitFor()).isZero();
        }
    }

    private void seesTheRowsThatAreImportedWhileItRuns(QueryProcess process) throws Exception {
        try (HistoryImport target = new HistoryImport(history(), TradingCalendar.of(TradingCalendar.CONTINUOUS), 0)) {
            target.add(new Instrument(0, "M&M 'B'", 2, 0, 1, 1, 0), 1_741_100_405_000_000L, 8_325, 2, TickFlags.BUY);
            target.finish();
        }

        assertThat(rows(process, EVE, "SELECT count(*) FROM ticks JOIN bars USING (symbol)"))
                .isEqualTo("[[1]]");
    }

    private static String rows(QueryProcess process, User user, String sql) throws Exception {
        return new JsonObject(process.query(user, sql, LIMITS))
                .getJsonArray("rows")
                .encode();
    }

    private HistoryFolder history() {
        return new HistoryFolder(folder.resolve("history"));
    }

    private Path table() {
        return history().day("trades", "2026-12-22").resolve("rows");
    }

    private Path secret() {
        return folder.resolve("secret");
    }

    private Map<Path, String> files() throws IOException {
        Map<Path, String> files = new TreeMap<>();
        try (Stream<Path> all = Files.walk(folder)) {
            for (Path path : all.toList()) {
                files.put(path, Files.isRegularFile(path) ? Files.readString(path) : "");
            }
        }
        return files;
    }
}
