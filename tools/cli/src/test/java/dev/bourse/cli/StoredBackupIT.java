package dev.bourse.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.bourse.cli.backup.Backup;
import dev.bourse.cli.backup.RestoreCommand;
import dev.bourse.cli.backup.VerifyCommand;
import dev.bourse.cli.release.StoredRelease;
import dev.bourse.database.Database;
import dev.bourse.database.DatabaseOptions;
import dev.bourse.database.SchemaDump;
import dev.bourse.exchange.client.NodePorts;
import dev.bourse.history.query.CsvRows;
import dev.bourse.history.query.HistoryDatabase;
import dev.bourse.history.query.QueryLimits;
import dev.bourse.history.storage.BarStore;
import dev.bourse.history.storage.HistoryFolder;
import dev.bourse.history.storage.LegacyBars;
import dev.bourse.market.calendar.TradingCalendar;
import dev.bourse.platform.launch.CommandLines;
import dev.bourse.platform.process.ChildProcess;
import dev.bourse.platform.process.FreePorts;
import dev.bourse.platform.process.JavaCommand;
import dev.bourse.platform.time.Polling;
import dev.bourse.servers.EmbeddedPostgres;
import io.vertx.core.Vertx;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * This build reads the backup of a market that each release has run: its archive, its databases and its history. The
 * backup has no secrets.
 */
class StoredBackupIT {
    private static final String RELEASES = "dev.bourse.cli.release.StoredRelease#all";
    private static final String BACKUP = "backup.zip";
    /**
     * What a release relies on: the columns, the columns that an insert must fill, the keys, the functions, and the
     * records of migrations that release 0.2.0 reads.
     */
    private static final String DEFINITIONS = """
        SELECT concat_ws(' ', table_name, column_name, udt_name, is_nullable) FROM information_schema.columns
        WHERE table_schema = current_schema()
        UNION ALL
        SELECT table_name || ' needs ' || coalesce(string_agg(column_name, ',' ORDER BY ordinal_position)
          FILTER (WHERE is_nullable = 'NO' AND column_default IS NULL AND is_identity = 'NO'), '')
        FROM information_schema.columns WHERE table_schema = current_schema() GROUP BY table_name
        UNION ALL
        SELECT conrelid::regclass || ' ' || pg_get_constraintdef(oid) FROM pg_constraint
        WHERE connamespace = to_regnamespace(current_schema()) AND contype IN ('p', 'u')
        UNION ALL
        SELECT oid::regprocedure || ' ' || pg_get_function_result(oid) FROM pg_proc
        WHERE pronamespace = to_regnamespace(current_schema())
        UNION ALL
        SELECT 'release 0.2.0 sees ' || string_agg(script, ',' ORDER BY installed_rank) FROM flyway_schema_history
        """;

    @TempDir
    private Path folder;

    @BeforeAll
    static void writeANewRelease(@TempDir Path site) throws IOException, InterruptedException {
        if (StoredRelease.toWrite().isEmpty()) {
            return;
        }
        StandaloneProcess running = StandaloneProcess.start(
                site,
                FreePorts.firstOf(NodePorts.OF_A_NODE),
                "--participants.stocks=2",
                "--participants.rate=5",
                "--exchange.snapshot-interval=10s",
                "--history.flush=1s");
        try {
            await().pollInterval(Polling.SLOW).until(() -> hasParquet(site, "trades") && hasParquet(site, "ticks"));
        } finally {
            running.stop();
        }
        List<String> backup = JavaCommand.of(Bourse.class, JavaCommand.quick());
        backup.addAll(List.of("backup", "backups", "--skip=secrets"));
        Path log = site.resolve("backup.log");
        int code = ChildProcess.withoutLog(Command.prepare(Map.of(), backup.toArray(String[]::new))
                        .directory(site.toFile())
                        .redirectErrorStream(true)
                        .redirectOutput(log.toFile()))
                .waitFor();
        assertThat(code).as(Files.readString(log)).isZero();
        Path zip =
                Files.createDirectories(StoredRelease.toWrite().get().folder()).resolve(BACKUP);
        Files.deleteIfExists(zip);
        try (FileSystem packed = FileSystems.newFileSystem(zip, Map.of("create", true));
                Stream<Path> backups = Files.list(site.resolve("backups"))) {
            copy(backups.filter(Files::isDirectory).findFirst().orElseThrow(), packed.getPath("/"));
        }
    }

    @ParameterizedTest
    @MethodSource(RELEASES)
    void itsArchiveIsReplayedWithTheSameOutputsAndItsHistoryIsRead(StoredRelease release)
            throws IOException, SQLException {
        Path backup = unpack(release);

        assertThat(run(0, new VerifyCommand(), backup.toString())).contains(" is intact.");
        HistoryFolder history = new HistoryFolder(backup.resolve("history"));
        TradingCalendar calendar = TradingCalendar.of(TradingCalendar.CONTINUOUS);
        try (BarStore store = new BarStore(history, calendar, folder.resolve("work"), 1)) {
            new LegacyBars(history, store, calendar).convert();
        }
        String query = "SELECT (SELECT count(*) FROM trades) > 0 AND (SELECT count(*) FROM bars) > 0 AS found";
        ByteArrayOutputStream rows = new ByteArrayOutputStream();
        new HistoryDatabase(history)
                .query(
                        query,
                        new QueryLimits(Duration.ofMinutes(5), 256, 1, 10),
                        new CsvRows(new PrintStream(rows, true, UTF_8)));
        assertThat(rows.toString(UTF_8)).contains("true");
    }

    @ParameterizedTest
    @MethodSource(RELEASES)
    void itsDatabasesAreLoadedAndTheMigrationsOnlyAdd(StoredRelease release) throws IOException, SQLException {
        Path dumps = unpack(release).resolve("database");
        Vertx vertx = Vertx.vertx();
        try (EmbeddedPostgres server = EmbeddedPostgres.at(folder.resolve("postgres"), FreePorts.tcp())
                        .start();
                Stream<Path> schemas = Files.list(dumps)) {
            assertThat(SchemaDump.read(dumps.resolve("gateway")).rows()).isPositive();
            assertThat(SchemaDump.read(dumps.resolve("reporting")).rows()).isPositive();
            for (Path dump : schemas.toList()) {
                String schema = String.valueOf(dump.getFileName());
                DatabaseOptions login = new DatabaseOptions(server.url(schema), 1);
                SchemaDump.read(dump).load(login);
                List<String> released = definitions(login, schema);
                Database.of(vertx, login).migrate(schema).await();
                assertThat(definitions(login, schema))
                        .as("a migration only adds, see docs/guides/change-a-rule-or-a-format.md")
                        .containsAll(released);
            }
        } finally {
            vertx.close().await();
        }
    }

    private static List<String> definitions(DatabaseOptions login, String schema) throws SQLException {
        List<String> values = new ArrayList<>();
        try (Connection connection = login.connect();
                Statement statement = connection.createStatement()) {
            connection.setSchema(schema);
            try (ResultSet rows = statement.executeQuery(DEFINITIONS)) {
                while (rows.next()) {
                    values.add(rows.getString(1));
                }
            }
        }
        return values;
    }

    @ParameterizedTest
    @MethodSource(RELEASES)
    void itsNodesAreRestoredOneByOneButNeverOnATimelineThatIsOver(StoredRelease release) throws IOException {
        Path backup = unpack(release);

        assertThat(restore(0, backup, "first", 3)).contains("on timeline 3", "there is no archive in");
        assertThat(restore(0, backup, "second", 3)).contains("on timeline 3");
        assertThat(restore(1, backup, "third", 2)).contains("must be 3 or more, but is 2");
    }

    @ParameterizedTest
    @MethodSource(RELEASES)
    void itIsRestoredToAnEarlierPointWithAListOfAllThatFollowed(StoredRelease release) throws IOException {
        Path backup = unpack(release);
        long middle = Backup.open(backup).manifest().number("output") / 2;

        assertThat(restore(0, backup, "site", 2, "--before=" + middle)).contains("LOST: ");
        assertThat(folder.resolve("site/losses/changes.csv")).content().contains(",order,");
    }

    private String restore(int code, Path backup, String site, int timeline, String... options) {
        List<String> words = new ArrayList<>(List.of(backup.toString(), "--only=exchange", "--timeline=" + timeline));
        Stream.of("exchange.directory", "exchange.archive", "database.folder", "losses")
                .forEach(
                        key -> words.add("--" + key + "=" + folder.resolve(site).resolve(key)));
        words.addAll(List.of(options));
        return run(code, new RestoreCommand(), words.toArray(String[]::new));
    }

    private Path unpack(StoredRelease release) throws IOException {
        try (FileSystem packed = FileSystems.newFileSystem(release.folder().resolve(BACKUP))) {
            return copy(packed.getPath("/"), folder.resolve("backup"));
        }
    }

    private static Path copy(Path from, Path to) throws IOException {
        try (Stream<Path> all = Files.walk(from)) {
            for (Path each : all.toList()) {
                Path target = to.resolve(from.relativize(each).toString());
                if (Files.isDirectory(each)) {
                    Files.createDirectories(target);
                } else {
                    Files.write(target, Files.readAllBytes(each));
                }
            }
        }
        return to;
    }

    private static boolean hasParquet(Path site, String table) {
        try (Stream<Path> files = Files.walk(site.resolve("data/history").resolve(table))) {
            return files.anyMatch(file -> file.toString().endsWith(".parquet"));
        } catch (IOException | UncheckedIOException notYet) {
            return false;
        }
    }

    private static String run(int code, Object command, String... arguments) {
        StringWriter text = new StringWriter();
        PrintWriter out = new PrintWriter(text, true);
        assertThat(CommandLines.of(command).setOut(out).setErr(out).execute(arguments))
                .as(text::toString)
                .isEqualTo(code);
        return text.toString();
    }
}
