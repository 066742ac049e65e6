package dev.bourse.cli.release;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.bourse.cli.backup.BackupCommand;
import dev.bourse.cli.backup.RestoreCommand;
import dev.bourse.cli.backup.VerifyCommand;
import dev.bourse.exchange.archive.ArchiveContents;
import dev.bourse.exchange.archive.ArchiveReplay;
import dev.bourse.exchange.archive.ArchivedExchange;
import dev.bourse.exchange.archive.JournalQueryHandler;
import dev.bourse.exchange.journal.Replayer;
import dev.bourse.exchange.output.JournalQuery;
import dev.bourse.exchange.replay.ReplayTool;
import dev.bourse.exchange.snapshot.SnapshotReader;
import dev.bourse.exchange.state.ExchangeModel;
import dev.bourse.exchange.state.Timelines;
import dev.bourse.gateway.model.ReadModel;
import dev.bourse.market.snapshot.DataVersion;
import dev.bourse.platform.config.Settings;
import dev.bourse.platform.launch.Application;
import dev.bourse.platform.launch.CommandLines;
import dev.bourse.standalone.StandaloneApplication;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.RandomAccessFile;
import java.io.StringWriter;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Data of an exchange that began on release 0.2.0. The folder {@code upgrades/0.2.0} has files of that release. In
 * {@code upgrades/0.3.0}, release 0.3.0 has restored that backup, traded under version 2 and switched. The node was
 * copied before its next snapshot, and the backup was taken after it.
 */
class UpgradedDataTest {
    private static final Path STORED = StoredRelease.ROOT.resolve("tools/cli/src/test/upgrades");
    private static final StoredRelease OLD = new StoredRelease(STORED.resolve("0.2.0"));
    private static final String NEEDS_OLD_RELEASE = "only release 0.3.0 can replay";
    private static final long OUTPUT_OF_VERSION_2 = 400;
    private static final long LAST_OUTPUT = 1_513;
    private static final int SEGMENT_BYTES = 64 << 20;

    @TempDir
    private Path folder;

    /** The beginning of a reader's snapshot file. */
    record Head(String kind, int version, long number, long checksum, Timelines timelines) {}

    @Test
    void anUpgradedBackupIsVerifiedFromItsFirstSnapshotAfterTheSwitch() throws IOException {
        Path backup = unpack("0.3.0/backup.zip");

        assertThat(run(0, new VerifyCommand(), backup))
                .contains(
                        "WARNING: the journal begins before version 3", "(sequence " + LAST_OUTPUT + ")", " is intact.")
                .doesNotContain("rows of fix");
    }

    @Test
    void itIsRestoredToANodeThatStartsFromThatSnapshot() throws IOException {
        restore(0, unpack("0.3.0/backup.zip"));

        ArchiveContents.requireStartable(node());
        assertThat(ArchiveReplay.end(ArchiveContents.read(node())).output()).isEqualTo(LAST_OUTPUT);
    }

    @Test
    void momentsBeforeThatSnapshotAreRejectedAndNothingChanges() throws IOException {
        Path backup = unpack("0.3.0/backup.zip");
        Path archive = backup.resolve("exchange");
        List<String> before = files();

        assertThat(restore(1, backup, "--before=" + OUTPUT_OF_VERSION_2)).contains(NEEDS_OLD_RELEASE);
        assertThat(restore(1, backup, "--at=2026-12-27T06:31:38Z")).contains(NEEDS_OLD_RELEASE);
        assertThat(run(1, new ReplayTool(), archive, "--until=5")).contains(NEEDS_OLD_RELEASE);
        assertThat(run(1, new ReplayTool(), archive, "--day=2026-12-27")).contains(NEEDS_OLD_RELEASE);
        assertThatThrownBy(() -> ArchivedExchange.atOutput(archive, OUTPUT_OF_VERSION_2, Duration.ZERO))
                .hasMessageContaining(NEEDS_OLD_RELEASE);
        assertThat(files()).isEqualTo(before);
    }

    @Test
    void aReaderThatIsBehindGetsOnlyTheJournalAfterThatSnapshot() throws IOException {
        Path backup = unpack("0.3.0/backup.zip");
        restore(0, backup);
        List<Object> parts = new ArrayList<>();
        JournalQueryHandler.Receiver reader = (part, content, offset, length) -> parts.add(part);

        try (JournalQueryHandler handler =
                new JournalQueryHandler(node(), backup.resolve("exchange").toString(), "", folder.resolve("scratch"))) {
            assertThatThrownBy(() -> handler.answer(JournalQuery.Kind.JOURNAL, OUTPUT_OF_VERSION_2, reader))
                    .isInstanceOf(IOException.class)
                    .hasMessageContaining(NEEDS_OLD_RELEASE);
            assertThat(parts).isEmpty();
            handler.answer(JournalQuery.Kind.STATE_AFTER, OUTPUT_OF_VERSION_2, reader);
            assertThat(parts).isNotEmpty();
        }
    }

    @Test
    void theSnapshotOfAGatewayWithPositionsFromBeforeTheSwitchIsLoaded() throws IOException {
        Path file = unpack("0.3.0/backup.zip").resolve("checkpoints/gateway/gateway-000000000005.snapshot");
        SnapshotReader reader = reader(Files.readAllBytes(file));
        ReadModel model = new ReadModel(new ReadModel.Bounds(1_000, 1_000), event -> {});

        reader.version("the snapshot", 0);
        Head head = reader.value("head", Head.class, null);
        model.transfer(reader);
        reader.finish();

        assertThat(model.applied()).isEqualTo(head.number());
        assertThat(model.accounts()).anyMatch(account -> !account.positions().isEmpty());
    }

    @Test
    void aNodeWithoutASnapshotAfterItsSwitchIsRejectedAndNothingChanges() throws IOException {
        Path node = unpack("0.3.0/node-without-snapshot.zip");
        List<String> before = files();
        Settings settings = Settings.of(Map.of("exchange.directory", node.toString()));

        assertThatThrownBy(() -> Application.checkData(settings, StandaloneApplication.groups()))
                .hasMessageContainingAll(node.toString(), DataVersion.HOW_TO_UPGRADE);
        assertThat(run(1, new BackupCommand(), folder.resolve("backups"), "--exchange.directory=" + node))
                .contains(DataVersion.HOW_TO_UPGRADE);
        assertThat(run(1, new ReplayTool(), node)).contains(DataVersion.HOW_TO_UPGRADE);
        assertThat(files()).isEqualTo(before);
    }

    @Test
    void aBackupOfVersion2IsRejectedAndNothingChanges() throws IOException {
        Path backup = unpack("0.2.0/backup.zip");
        List<String> before = files();

        assertThat(run(1, new VerifyCommand(), backup)).contains(DataVersion.HOW_TO_UPGRADE);
        assertThat(restore(1, backup)).contains(DataVersion.HOW_TO_UPGRADE);
        assertThat(run(1, new ReplayTool(), backup.resolve("exchange"))).contains(DataVersion.HOW_TO_UPGRADE);
        assertThat(files()).isEqualTo(before);
    }

    @Test
    void aSnapshotOfVersion2IsRejected() {
        assertThatThrownBy(() -> Replayer.stateOf(reader(OLD.read("exchange.snapshot"))))
                .hasMessageEndingWith(DataVersion.HOW_TO_UPGRADE);
    }

    @Test
    void allReadersDecodeTheRecordedOutputsOfVersion2() {
        List<byte[]> outputs = StoredJournal.of(OLD.read("journal")).outputs();

        StoredReleaseTest.MODELS.forEach((name, empty) -> {
            ExchangeModel model = empty.get();
            assertThatCode(() -> outputs.forEach(output -> model.onOutput(new UnsafeBuffer(output), 0, output.length)))
                    .as(name)
                    .doesNotThrowAnyException();
        });
    }

    private Path node() {
        return folder.resolve("exchange.directory");
    }

    private String restore(int code, Path backup, String... options) {
        List<String> words = new ArrayList<>(List.of("--only=exchange"));
        Stream.of("exchange.directory", "database.folder", "history.folder", "losses")
                .forEach(key -> words.add("--" + key + "=" + folder.resolve(key)));
        words.addAll(List.of(options));
        return run(code, new RestoreCommand(), backup, words.toArray(String[]::new));
    }

    private static String run(int code, Object command, Path path, String... options) {
        StringWriter text = new StringWriter();
        PrintWriter out = new PrintWriter(text, true);
        String[] arguments =
                Stream.concat(Stream.of(path.toString()), Stream.of(options)).toArray(String[]::new);
        assertThat(CommandLines.of(command).setOut(out).setErr(out).execute(arguments))
                .as(text::toString)
                .isEqualTo(code);
        return text.toString();
    }

    private static SnapshotReader reader(byte[] stored) {
        ByteArrayInputStream bytes = new ByteArrayInputStream(stored);
        return new SnapshotReader((into, length) -> bytes.readNBytes(into, 0, length));
    }

    /** The segments of a node are stored without their trailing zeros. */
    private Path unpack(String name) throws IOException {
        Path to = folder.resolve("unpacked");
        try (FileSystem packed = FileSystems.newFileSystem(STORED.resolve(name));
                Stream<Path> all = Files.walk(packed.getPath("/"))) {
            for (Path each : all.filter(Files::isRegularFile).toList()) {
                Path target = to.resolve(each.toString().substring(1));
                Files.createDirectories(target.getParent());
                Files.copy(each, target);
                if (each.toString().endsWith(".rec")) {
                    try (RandomAccessFile segment = new RandomAccessFile(target.toFile(), "rw")) {
                        segment.setLength(SEGMENT_BYTES);
                    }
                }
            }
        }
        return to;
    }

    /** Returns each file and folder with its length and its modification time, which any write would change. */
    private List<String> files() throws IOException {
        List<String> files = new ArrayList<>();
        try (Stream<Path> all = Files.walk(folder)) {
            for (Path file : all.sorted().toList()) {
                files.add(file + " " + Files.size(file) + " " + Files.getLastModifiedTime(file));
            }
        }
        return files;
    }
}
