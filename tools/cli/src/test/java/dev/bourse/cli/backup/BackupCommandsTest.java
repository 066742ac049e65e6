package dev.bourse.cli.backup;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bourse.platform.launch.CommandLines;
import dev.bourse.platform.time.Clock;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The three commands on stores that are plain files. The scenario {@code site-loss} has all stores. */
class BackupCommandsTest {
    private static final String DAY = "history/ticks/day=2026-12-22/000000000001.parquet";

    @TempDir
    private Path folder = Path.of("");

    private Path backups = Path.of("");
    private String said = "";

    @BeforeEach
    void fillTheSite() throws IOException {
        backups = folder.resolve("backups");
        write("old/" + DAY, "ticks");
        write("old/history/journal/staging/half.parquet", "half");
        write("old/history/snapshots/books", "books");
        write("old/gateway/secret", "s".repeat(43));
    }

    @Test
    void aBackupIsPrivateAndARestoreBringsItBack() throws IOException {
        assertThat(backUp()).isZero();
        assertThat(said).contains("WARNING: the backup does not include redis");
        try (Stream<Path> files = Files.walk(backups)) {
            assertThat(files)
                    .allSatisfy(file -> assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file)))
                            .endsWith("------"));
        }

        assertThat(run(new RestoreCommand(), "new")).isZero();

        assertThat(PrivateCopy.names(folder.resolve("new"), file -> false))
                .map(Path::toString)
                .containsExactly("gateway/secret", "history/snapshots/books", DAY);
        assertThat(folder.resolve("new/" + DAY)).hasContent("ticks");
    }

    @Test
    void importedRowsAreRestoredWithoutThoseOfAnImportUnderWay() throws IOException {
        write("old/history/imported/bars/2025-03.parquet", "bars");
        write("old/history/imported/work.part/rows", "half");
        backUp();

        assertThat(run(new RestoreCommand(), "new")).isZero();

        assertThat(folder.resolve("new/history/imported/bars/2025-03.parquet")).hasContent("bars");
        assertThat(folder.resolve("new/history/imported/work.part")).doesNotExist();
    }

    @Test
    void aRestoreWritesNothingIfAStoreHasData() throws IOException {
        backUp();
        write("new/gateway/secret", "another");

        assertThat(run(new RestoreCommand(), "new")).isOne();

        assertThat(said).contains("secret contains data", "--skip=secrets");
        assertThat(folder.resolve("new/history")).doesNotExist();
        assertThat(run(new RestoreCommand(), "new", "--skip=secrets")).isZero();
        assertThat(folder.resolve("new/gateway/secret")).hasContent("another");
    }

    @Test
    void aRestoreNeedsASettingsFileIfTheMarketHadOne() throws IOException {
        String config = "--config=" + write("old/bourse.properties", "exchange.members=1");
        backUp(config);

        assertThat(run(new RestoreCommand(), "new", "--skip=files")).isOne();
        assertThat(said).contains("--config is required", "files/config/bourse.properties");
        assertThat(folder.resolve("new")).doesNotExist();
        assertThat(run(new RestoreCommand(), "new", "--skip=files", config)).isZero();
    }

    @Test
    void aCalendarKeepsThePathByWhichTheMarketFileNamesIt() throws IOException {
        write("old/calendars/zurich.yaml", "");

        backUp("--market=" + write("old/market.yaml", "calendar: calendars/zurich.yaml"));

        assertThat(Backup.open(backups).names(Store.FILES)).contains("market-calendar/calendars/zurich.yaml");
    }

    @Test
    void aBackupSharesUnchangedFilesUnlessTheyAreDamaged() throws IOException {
        backUp();
        Path first = Backup.open(backups).folder().resolve(DAY);
        backUp();
        Path second = Backup.open(backups).folder().resolve(DAY);
        assertThat(Files.isSameFile(first, second)).isTrue();
        FileTime written = Files.getLastModifiedTime(second);
        Files.setLastModifiedTime(Files.writeString(second, "tickz"), written);

        assertThat(verify()).isEqualTo(2);
        assertThat(said).contains("FAULT: " + second + " is damaged");
        assertThat(run(new RestoreCommand(), "new")).isOne();

        backUp("--keep=1");
        assertThat(verify()).isZero();
        assertThat(Backup.all(backups)).hasSize(1);
    }

    @Test
    void aBackupThatFailsIsVisiblyIncomplete() throws IOException {
        assertThat(backUp("--market=" + folder.resolve("missing.yaml"))).isOne();

        assertThat(Backup.entries(backups)).anyMatch(Backup::isIncomplete);
        assertThat(verify()).isEqualTo(2);
        assertThat(said).contains("contains no complete backup");
        assertThat(backUp()).isZero();
        assertThat(Backup.entries(backups)).noneMatch(Backup::isIncomplete);
    }

    @Test
    void aChangedManifestIsAFault() throws IOException {
        backUp();
        Path manifest = Backup.open(backups).folder().resolve(Backup.MANIFEST);
        Files.writeString(manifest, Files.readString(manifest).replace("store history\n", ""));

        assertThat(verify()).isEqualTo(2);
        assertThat(said).contains(manifest + " is damaged");
    }

    @Test
    void aBackupNamesEachStoreThatItCannotFind() {
        assertThat(run(new BackupCommand(), "new")).isOne();

        assertThat(said).contains("there is no journal", "there is no database", "there is no secret");
        assertThat(backups).doesNotExist();
    }

    @Test
    void aSignalServiceNeedsItsPipelineStateInsteadOfAJournal() throws IOException {
        String[] options = {"--trading.enabled=false", "--skip=database", "--log.folder=" + folder.resolve("analysis")};
        assertThat(run(new BackupCommand(), "old", options)).isOne();
        assertThat(said).contains("there is no pipeline state").doesNotContain("journal");

        write("analysis/ticks/0.log", "");
        assertThat(run(new BackupCommand(), "old", options)).isZero();
        assertThat(said).doesNotContain("exchange");
        assertThat(verify()).isZero();
        assertThat(said).doesNotContain("exchange");
    }

    @Test
    void aFileThatIsConvertedDuringTheCopyIsThereOnceAndWhole() throws IOException {
        Path text = write("live/journal/1.tsv", "a");

        PrivateCopy.ofChanging(folder.resolve("live"), folder.resolve("copy"), file -> false, (from, to) -> {
            PrivateCopy.file(from, to);
            if (from.equals(text)) {
                write("live/day/1.parquet", "ab");
                Files.delete(text);
            }
        });

        assertThat(PrivateCopy.names(folder.resolve("copy"), file -> false)).containsExactly(Path.of("day/1.parquet"));
    }

    private int backUp(String... options) {
        // Backups are named by the millisecond.
        long now = Clock.SYSTEM.millis();
        while (Clock.SYSTEM.millis() == now) {
            Thread.onSpinWait();
        }
        return run(
                new BackupCommand(),
                "old",
                Stream.concat(Stream.of("--skip=exchange,database"), Stream.of(options))
                        .toArray(String[]::new));
    }

    private int verify() {
        return execute(new VerifyCommand(), List.of(backups.toString()));
    }

    private int run(Object command, String site, String... options) {
        List<String> arguments = new ArrayList<>(List.of(backups.toString()));
        for (String key : List.of(
                "exchange.directory",
                "gateway.folder",
                "history.folder",
                "marketdata.folder",
                "reporting.snapshot-folder",
                "database.folder",
                "redis.folder")) {
            arguments.add("--" + key + "=" + folder.resolve(site).resolve(key.substring(0, key.indexOf('.'))));
        }
        arguments.addAll(List.of(options));
        return execute(command, arguments);
    }

    private int execute(Object command, List<String> arguments) {
        StringWriter text = new StringWriter();
        PrintWriter out = new PrintWriter(text);
        int code = CommandLines.of(command).setOut(out).setErr(out).execute(arguments.toArray(String[]::new));
        said = text.toString();
        return code;
    }

    private Path write(String name, String text) throws IOException {
        PrivateCopy.parentOf(folder.resolve(name));
        return Files.writeString(folder.resolve(name), text);
    }
}
