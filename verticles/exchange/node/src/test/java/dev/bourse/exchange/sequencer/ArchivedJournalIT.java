package dev.bourse.exchange.sequencer;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bourse.exchange.archive.ArchivedJournal;
import dev.bourse.exchange.archive.RestoredNode;
import dev.bourse.exchange.client.ClientOptions;
import dev.bourse.exchange.core.ExchangeCore;
import dev.bourse.exchange.message.MessageText;
import dev.bourse.exchange.replay.ReplayTool;
import dev.bourse.platform.launch.CommandLines;
import dev.bourse.platform.process.FreePorts;
import io.aeron.cluster.RecordingLog;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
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
        assertThat(all.getFirst()).startsWith("AssetAdded outputNumber=1 ");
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
        assertThat(permissions(archive)).containsOnly("rw-------", "rwx------");

        Path parent = directory.resolve("restored");
        Path restored = parent.resolve("node-0");
        assertThat(RestoredNode.restore(archive, restored)).isPositive();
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
    @DisplayName("While archiving fails, the journal is not deleted and the failures are counted")
    void keepsTheJournalUntilItIsArchived() throws Exception {
        NodeOptions options = NodeUnderTest.archiving("test ! -e %p", directory, port);
        try (SequencerNode node = SequencerNode.start(options, ends::add);
                TestClient client = client(node)) {
            client.sendAll(market.opening());
            for (int i = 1; i <= 4; i++) {
                snapshot(node, client);
            }
            client.await("a failure", () -> node.counts().archiveWaits());
            assertThat(node.counts().archiveFailures()).isPositive();
            assertThat(firstFile(options)).exists();
        }
    }

    private void tradeUntilDeleted(SequencerNode node, TestClient client, NodeOptions options) {
        for (int i = 1; i <= 4; i++) {
            snapshot(node, client);
        }
        Path first = firstFile(options);
        client.await("deleted files of the journal", () -> !Files.exists(first));
    }

    private void snapshot(SequencerNode node, TestClient client) {
        long taken = node.counts().snapshots();
        client.sendAll(market.orders(4_000));
        client.awaitAnswers();
        node.requestSnapshot();
        client.await("a snapshot", () -> node.counts().snapshots() > taken);
    }

    private static List<String> replay(Path archive, long from) throws IOException {
        List<String> outputs = new ArrayList<>();
        MessageText text = new MessageText();
        ArchivedJournal.replay(
                archive,
                from,
                Long.MAX_VALUE,
                Long.MAX_VALUE,
                new ExchangeCore(100),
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
        try (RecordingLog log = new RecordingLog(archive.resolve("cluster").toFile(), false)) {
            return log.entries().stream()
                    .filter(entry -> entry.type == RecordingLog.ENTRY_TYPE_SNAPSHOT && entry.serviceId == 0)
                    .count();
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
