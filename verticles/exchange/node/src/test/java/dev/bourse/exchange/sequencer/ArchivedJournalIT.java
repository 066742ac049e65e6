package dev.bourse.exchange.sequencer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.bourse.exchange.archive.ArchiveContents;
import dev.bourse.exchange.archive.ArchiveReplay;
import dev.bourse.exchange.archive.BoundedReplay;
import dev.bourse.exchange.archive.JournalArchive;
import dev.bourse.exchange.archive.JournalPoint;
import dev.bourse.exchange.archive.RestoredNode;
import dev.bourse.exchange.client.ClientOptions;
import dev.bourse.exchange.message.MessageText;
import dev.bourse.exchange.repair.TestFolder;
import dev.bourse.exchange.replay.ReplayTool;
import dev.bourse.platform.launch.CommandLines;
import dev.bourse.platform.process.FreePorts;
import io.aeron.cluster.RecordingLog;
import io.aeron.protocol.DataHeaderFlyweight;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A node archives its journal before it deletes it, and a new node can be restored from the archive. */
class ArchivedJournalIT {
    /** Four times so many orders fill the first file of the journal. */
    private static final int MANY = 4_000;

    private static final int FEW = Boolean.getBoolean("bourse.all") ? MANY : 300;

    @TempDir
    Path directory;

    private final TestMarket market = new TestMarket();
    private final List<String> ends = new ArrayList<>();
    private int port;

    @BeforeEach
    void choosePorts() throws Exception {
        port = FreePorts.firstOf(10);
    }

    @Test
    @DisplayName("The archive can be replayed completely or from a snapshot, and a node can be restored" + " from it")
    void replaysAndRestores() throws Exception {
        Path archive = directory.resolve("archive");
        NodeOptions options = NodeUnderTest.archiving(archive.toString(), directory, port);
        String marked;
        long commands;
        long openOrders;
        try (SequencerNode node = SequencerNode.start(options, ends::add);
                TestClient client = client(node)) {
            client.sendAll(market.opening());
            tradeUntilDeleted(node, client, options);
            client.send(market.markSnapshot(1));
            client.awaitAnswers();
            marked = client.answer(market.lastCorrelationId()).getFirst();
            long last = Long.parseLong(marked.replaceFirst(".* commandNumber=(\\d+) .*", "$1"));
            client.await("the node's own count", () -> node.counts().commandNumber() == last);
            commands = last;
            openOrders = node.counts().openOrders();
            client.await("the archive of five snapshots", () -> snapshots(archive) == 5);
        }

        List<String> all = replay(archive, 0);
        assertThat(all.getFirst()).startsWith("TimelineBegan outputNumber=1 ");
        assertThat(all.getLast()).isEqualTo(marked);
        List<String> last = replay(archive, Long.MAX_VALUE - 1);
        assertThat(last).hasSizeLessThan(all.size());
        long micros = Long.parseLong(marked.replaceFirst(".* timestamp=(\\d+) .*", "$1"));
        String day = LocalDate.ofInstant(Instant.ofEpochSecond(micros / 1_000_000), ZoneOffset.UTC)
                .toString();
        StringWriter printed = new StringWriter();
        CommandLines.of(new ReplayTool())
                .setOut(new PrintWriter(printed))
                .execute(archive.toString(), "--day", day, "--outputs");
        List<String> lines = printed.toString().lines().toList();
        assertThat(lines.get(lines.size() - 2)).isEqualTo(marked);
        assertThat(lines.getLast()).startsWith("commands=" + commands + " ");
        assertThat(refusalOfDay(archive, "2020-01-01")).contains("on which the journal has outputs, but is 2020-01-01");
        assertThat(refusalOfDay(archive, "x")).contains("--day must be a date such as 2026-03-02, but is 'x'");
        assertThat(permissions(archive)).containsOnly("rw-------", "rwx------");

        Path parent = directory.resolve("restored");
        Path restored = parent.resolve("node-0");
        RestoredNode.restore(ArchiveContents.read(archive), Long.MAX_VALUE, restored);
        NodeOptions again = NodeUnderTest.options(parent, 0, 1, port);
        try (SequencerNode node = SequencerNode.start(again, ends::add);
                TestClient client = client(node)) {
            client.sendAll(market.orders(2));
            client.awaitAnswers();
            client.await("the node's own count", () -> node.counts().commandNumber() == commands + 2);
            assertThat(openOrders).isPositive();
        }
        assertThat(ends).isEmpty();
    }

    @Test
    @DisplayName(
            "A node archives when it stops, and one that is restored to an earlier point goes on in the same archive")
    void continuesAnArchiveOnANewTimeline() throws Exception {
        Path archive = directory.resolve("archive");
        NodeOptions options = NodeUnderTest.archiving(archive.toString(), directory, port);
        long mistake;
        long last;
        try (SequencerNode node = SequencerNode.start(options, ends::add);
                TestClient client = client(node)) {
            client.sendAll(market.opening());
            snapshot(node, client, FEW);
            client.sendAll(market.orders(10));
            client.awaitAnswers();
            mistake = client.lastOutput() + 1;
            snapshot(node, client, FEW);
            client.sendAll(market.orders(10));
            client.awaitAnswers();
            last = client.lastOutput();
        }
        ArchiveContents first = ArchiveContents.read(archive);
        List<String> before = replay(archive, 0);
        assertThat(before).hasSize((int) last);
        assertThat(ArchiveReplay.end(ArchiveContents.read(options.directory())).output())
                .isEqualTo(last);

        JournalPoint fork = ArchiveReplay.before(first, mistake);
        assertThat(fork.output()).isEqualTo(mistake - 1);
        NodeOptions again = NodeUnderTest.archiving(archive.toString(), directory.resolve("restored"), port);
        RestoredNode.restore(first.forked(fork, 2), Long.MAX_VALUE, again.directory());
        NextTimeline.mark(again.directory(), 2);
        try (SequencerNode node = SequencerNode.start(again, ends::add);
                TestClient client = client(node)) {
            snapshot(node, client, FEW);
        }

        List<String> after = replay(archive, 0);
        assertThat(after.subList(0, (int) fork.output())).isEqualTo(before.subList(0, (int) fork.output()));
        assertThat(after.get((int) fork.output())).startsWith("TimelineBegan").endsWith("number=2");
        assertThat(replay(archive.resolve("index-1"), 0)).isEqualTo(before);
        ArchiveContents second = ArchiveContents.read(archive);
        assertThat(ArchiveReplay.prove(second, ends::add)).singleElement().satisfies(stretch -> {
            assertThat(stretch.last().output()).isEqualTo(after.size());
        });
        assertThat(ends).isEmpty();
        assertThatThrownBy(() -> JournalArchive.in(archive).add(ArchiveContents.read(options.directory())))
                .hasMessageContaining("continued on timeline 2 after a restore");
        mendsADamagedNode(ArchiveContents.read(options.directory()), first, fork, last);
        namesADamagedSnapshot(second);
    }

    private static String refusalOfDay(Path archive, String day) {
        StringWriter errors = new StringWriter();
        int code = CommandLines.of(new ReplayTool())
                .setErr(new PrintWriter(errors))
                .execute(archive.toString(), "--day", day);
        assertThat(code).isNotZero();
        return errors.toString();
    }

    private void mendsADamagedNode(ArchiveContents ofNode, ArchiveContents first, JournalPoint fork, long last)
            throws IOException {
        try (FileChannel file = FileChannel.open(ofNode.journal().getFirst().file(), StandardOpenOption.WRITE)) {
            file.write(ByteBuffer.wrap(new byte[] {-1, 0, -1}), 40);
        }
        ArchiveContents older = first.forked(fork, 1).with(first.head().at(fork.timelines(), fork.position(), 0));
        List<String> faults = new ArrayList<>();
        ArchiveContents mended = older.followedBy(ofNode.intact(List.of(older), faults::add));
        assertThat(faults).hasSize(1);
        assertThat(ArchiveReplay.prove(mended, ends::add))
                .as("an older copy and the rest of a damaged node make a whole journal")
                .singleElement()
                .satisfies(stretch -> assertThat(stretch.last().output()).isEqualTo(last));
    }

    private void namesADamagedSnapshot(ArchiveContents second) throws IOException {
        Path damaged = second.snapshots().getFirst().files().getFirst().file();
        TestFolder.flip(damaged, DataHeaderFlyweight.STREAM_ID_FIELD_OFFSET, 1);
        assertThat(ArchiveReplay.prove(second, ends::add)).isEmpty();
        assertThat(ends).singleElement().asString().contains(damaged + " is damaged");
    }

    @Test
    @DisplayName("While archiving fails, the journal is not deleted and the failures are counted")
    void keepsTheJournalUntilItIsArchived() throws Exception {
        NodeOptions options = NodeUnderTest.archiving("test ! -e %p", directory, port);
        try (SequencerNode node = SequencerNode.start(options, ends::add);
                TestClient client = client(node)) {
            client.sendAll(market.opening());
            for (int i = 1; i <= 4; i++) {
                snapshot(node, client, MANY);
            }
            client.await("a failure", () -> node.counts().archiveWaits());
            assertThat(node.counts().archiveFailures()).isPositive();
            assertThat(firstFile(options)).exists();
        }
    }

    private void tradeUntilDeleted(SequencerNode node, TestClient client, NodeOptions options) {
        for (int i = 1; i <= 4; i++) {
            snapshot(node, client, MANY);
        }
        Path first = firstFile(options);
        client.await("deleted files of the journal", () -> !Files.exists(first));
    }

    private void snapshot(SequencerNode node, TestClient client, int orders) {
        long taken = node.counts().snapshots();
        client.sendAll(market.orders(orders));
        client.awaitAnswers();
        node.requestSnapshot();
        client.await("a snapshot", () -> node.counts().snapshots() > taken);
    }

    private static List<String> replay(Path archive, long from) throws IOException {
        List<String> outputs = new ArrayList<>();
        MessageText text = new MessageText();
        BoundedReplay.run(
                archive,
                new BoundedReplay.Range(from, Long.MAX_VALUE, Long.MAX_VALUE),
                (buffer, offset, length) -> outputs.add(text.text(buffer, offset)));
        return outputs;
    }

    private static Path firstFile(NodeOptions options) {
        try (RecordingLog log = new RecordingLog(options.clusterDirectory().toFile(), false)) {
            return options.archiveDirectory().resolve(log.findLastTermRecordingId() + "-0.rec");
        }
    }

    /** The list of snapshots is archived after the files. */
    private static long snapshots(Path archive) {
        try {
            return ArchiveContents.read(archive).snapshots().size();
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }

    private static List<String> permissions(Path folder) throws IOException {
        try (Stream<Path> files = Files.walk(folder)) {
            List<String> found = new ArrayList<>();
            for (Path file : files.toList()) {
                found.add(PosixFilePermissions.toString(Files.getPosixFilePermissions(file)));
            }
            return found;
        }
    }

    private static TestClient client(SequencerNode node) {
        return new TestClient(node.driverDirectory(), ClientOptions.local(node.keys()));
    }
}
