package dev.bourse.exchange.repair;

import static dev.bourse.exchange.repair.TestFolder.FILE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.bourse.exchange.access.Keyring;
import dev.bourse.exchange.access.ProcessRole;
import dev.bourse.exchange.archive.JournalHead;
import dev.bourse.exchange.client.NodePorts;
import dev.bourse.exchange.state.Timelines;
import dev.bourse.platform.config.StartFailure;
import dev.bourse.platform.process.FreePorts;
import io.aeron.cluster.ElectionState;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The repair of three nodes, with real files and connections. The test fakes their components and calls each tick. */
class NodeRepairTest {
    private static final int SECOND = NodeRepair.TICKS_A_SECOND;

    @TempDir
    Path directory;

    private final NodePorts ports = new NodePorts(Collections.nCopies(3, "127.0.0.1"), FreePorts.firstOf(30));
    private final List<Node> nodes = new ArrayList<>();

    @BeforeEach
    void makeSecrets() {
        Keyring.make(directory.resolve("secrets"));
    }

    @AfterEach
    void close() {
        nodes.forEach(node -> node.nodeRepair.close());
    }

    @Test
    @DisplayName("Empty nodes begin a new exchange only when all of them have answered")
    void foundsWithAll() throws IOException {
        Node first = start(0);
        Node second = start(1);
        tick(SECOND);
        assertThat(first.nodeRepair.blockedBy().orElseThrow()).contains("starts only when all 3 nodes are reachable");
        assertThat(second.launches).isZero();

        start(2);
        tick(1);

        assertThat(nodes).map(node -> node.launches).containsExactly(1, 1, 1);
    }

    @Test
    @DisplayName("An empty node waits while only one other has a journal, be the third silent or empty")
    void waitsForTwoJournals() throws IOException {
        traded(0).write();
        start(0);
        Node empty = start(1);
        tick(SECOND);
        assertThat(empty.nodeRepair.blockedBy().orElseThrow()).contains("(node 0 has a journal, 1 silent)");

        Node third = start(2);
        tick(20 * SECOND);

        assertThat(empty.nodeRepair.blockedBy().orElseThrow()).contains("node 0 has a journal, node 2 is empty");
        assertThat(List.of(empty.launches, third.launches)).containsOnly(0);
        assertThat(empty.ends).isEmpty();
    }

    @Test
    @DisplayName(
            "An empty node takes the newest journal with snapshots and outputs, and the highest vote of the others")
    void copiesTheNewest() throws IOException {
        TestFolder newest = traded(0).term().commands(5).write();
        new Seal(traded(1).write().folder, sentence -> {}).vote(9);
        start(0).lead(newest);
        start(1);
        Node empty = start(2);
        assertThat(empty.launches).isZero();

        tick(1);

        assertThat(empty.launches).isOne();
        assertSameFiles(2, 0);
        assertThat(new TestFolder(folder(2)).inventory().vote()).isEqualTo(9);
    }

    @Test
    @DisplayName("A running node that the others have left behind stops, fetches, and sets its files aside")
    void rejoinsAfterALongAbsence() throws IOException {
        new TestFolder(folder(2)).commands(20).write();
        Node behind = start(2);
        TestFolder ahead = traded(0).write();
        Node leader = start(0).lead(ahead);

        tick(2 * SECOND);

        assertThat(behind.launches).isEqualTo(2);
        assertSameFiles(2, 0);
        assertThat(SetAside.folderOf(folder(2)).resolve("000001/archive/1-0.rec"))
                .exists();
        assertThat(leader.nodeRepair.isCopied()).isTrue();
    }

    @Test
    @DisplayName("A crash after any step of a copy leaves the old files or the new ones")
    void survivesACrashInACopy() throws IOException {
        TestFolder old = new TestFolder(folder(2)).commands(20).write();
        TestFolder incomplete =
                new TestFolder(folder(2).resolve("fetching")).commands(50).write();
        assertThat(old.inventory().journal().stop()).isEqualTo(old.end());
        assertThat(incomplete.folder.path()).doesNotExist();

        for (int step = 0; step <= 3; step++) {
            TestFolder copy = new TestFolder(folder(2).resolve("fetched"))
                    .commands(30 + step)
                    .write();
            if (step >= 1) {
                NodeFolder.delete(old.folder.archive());
            }
            if (step >= 2) {
                Files.move(copy.folder.archive(), old.folder.archive());
            }
            if (step >= 3) {
                NodeFolder.delete(old.folder.cluster());
            }

            assertThat(old.check().damage()).isNull();
            assertThat(old.inventory().journal().stop()).isEqualTo(copy.end());
        }
    }

    @Test
    @DisplayName("Nodes that are all damaged in different places repair each other")
    void repairEachOther() throws IOException {
        for (int node = 0; node < 3; node++) {
            TestFolder files = traded(node).write();
            TestFolder.flip(files.journalFile(files.end() - 1), 2_000L + 3_000L * node, 0xFF);
            start(node);
        }

        tick(2 * SECOND);

        assertThat(nodes).map(node -> node.launches).containsExactly(1, 1, 1);
        assertSameFiles(0, 1);
        assertSameFiles(1, 2);
    }

    @Test
    @DisplayName("If no node has a good copy, each ends and names the file and the cure")
    void endsWithoutAGoodCopy() throws IOException {
        List<Path> damaged = new ArrayList<>();
        for (int node = 0; node < 3; node++) {
            TestFolder files = traded(node).write();
            damaged.add(files.journalFile(files.end() - 1));
            TestFolder.flip(damaged.getLast(), 2_000, 0xFF);
            start(node);
        }

        tick(17 * SECOND);

        for (Node node : nodes) {
            assertThat(node.launches).isZero();
            assertThat(node.ends.getFirst())
                    .startsWith(damaged.get(nodes.indexOf(node)) + " is damaged")
                    .contains("Restore the node");
        }
    }

    @Test
    @DisplayName("Commands that a deposed leader never committed are no original for a repair")
    void takesNothingFromAnotherBranch() throws IOException {
        long fork = traded(0).end();
        TestFolder files = traded(0).term().commands(10).write();
        TestFolder.flip(files.journalFile(fork), fork % FILE + 100, 0xFF);
        traded(1).commands(10).write();
        start(1);
        Node damaged = start(0);

        tick(SECOND);

        assertThat(damaged.launches).isZero();
        assertThat(damaged.nodeRepair.counts().repairs()).isZero();
    }

    @Test
    @DisplayName("A running node finds old damage at a bounded rate, and repairs journal and snapshot without stopping")
    void scrubs() throws IOException {
        TestFolder files = traded(0).write();
        Node node = start(0).lead(files);
        TestFolder.flip(files.journalFile(files.end() - FILE), 100, 1);
        TestFolder.flip(files.newestSnapshotFile(), 100, 1);
        node.nodeRepair.change(new ScrubOptions(2L * FILE, Duration.ofSeconds(1)));
        tick(2 * SECOND);
        assertThat(node.nodeRepair.counts().scrubbedBytes()).isBetween(1L, 4L * FILE);
        assertThat(node.nodeRepair.counts().damagedFiles()).isEqualTo(2);
        assertThat(node.snapshots).isPositive();

        traded(1).write();
        start(1);
        tick(10 * SECOND);

        assertThat(node.nodeRepair.counts().damagedFiles()).isZero();
        assertThat(node.launches).isOne();
        assertSameFiles(0, 1);
    }

    @Test
    @DisplayName("A node with damaged outputs fetches a copy, but only when the others can trade without it")
    void replacesOutputs() throws IOException {
        TestFolder files = traded(0).write();
        Node node = start(0).follow(files);
        TestFolder second = traded(1).write();
        start(1).lead(second);
        TestFolder.flip(files.outputsFile(0), 100, 1);
        node.nodeRepair.suspect(0, 64);
        tick(11 * SECOND);
        assertThat(node.nodeRepair.counts().damagedFiles()).isOne();
        assertThat(node.launches).isOne();

        TestFolder third = traded(2).write();
        start(2).follow(third);
        tick(11 * SECOND);

        assertThat(node.launches).isEqualTo(2);
        assertSameFiles(0, 1);
    }

    @Test
    @DisplayName("A node with another secret than both others names the file, and a stranger learns nothing")
    void rejectsOtherSecrets() throws IOException {
        traded(0).write();
        Node node = start(0);
        start(1);
        Path secret = directory.resolve("secrets").resolve(ProcessRole.NODE.file());
        TestFolder.flip(secret, 7, 1);

        assertThatThrownBy(() -> start(2))
                .isInstanceOf(StartFailure.class)
                .hasMessageStartingWith(secret + " is damaged");
        try (Peer stranger = Peer.connect(member(2), 0)) {
            assertThatThrownBy(stranger::report).isInstanceOf(IOException.class);
        }
        assertThat(node.ends).isEmpty();
    }

    @Test
    @DisplayName("A node that has started before the others compares its secrets later")
    void comparesSecretsLater() throws IOException {
        TestFolder files = traded(0).write();
        Node first = start(0).follow(files);
        TestFolder.flip(directory.resolve("secrets").resolve(ProcessRole.READER.file()), 7, 1);
        start(1);
        start(2);

        tick(1);

        assertThat(first.ends.getFirst()).contains("reader is damaged");
    }

    @Test
    @DisplayName("A node that a restore has left out ends, and the restored ones take nothing from it")
    void endsIfItIsFromBeforeARestore() throws IOException {
        Node old = start(2, traded(2));
        Node first = startRestored(0);
        tick(2 * SECOND);
        assertThat(old.ends).isEmpty();

        Node second = startRestored(1);
        tick(2 * SECOND);

        assertThat(old.ends.getFirst())
                .contains("never restored", "restored to timeline 2", "move the directory aside");
        assertThat(List.of(first, second)).allSatisfy(node -> {
            assertThat(node.ends).isEmpty();
            assertThat(node.launches).isOne();
            assertThat(node.nodeRepair.counts().copies()).isZero();
        });
    }

    @Test
    @DisplayName("An empty node does not choose between a restored journal and an abandoned one")
    void waitsIfTheOthersDiffer() throws IOException {
        startRestored(0);
        TestFolder abandoned = traded(1);
        start(1, abandoned).lead(abandoned);
        Node empty = start(2);
        tick(SECOND);

        assertThat(empty.nodeRepair.blockedBy().orElseThrow()).contains("different restores");
    }

    @Test
    @DisplayName("A copy brings the forks, without which the next restore would drop the earlier timelines")
    void copiesTheForks() throws IOException {
        startRestored(0).lead(new TestFolder(folder(0)).commands(20));
        startRestored(1);
        Node empty = start(2);
        tick(2 * SECOND);

        assertThat(empty.ends).isEmpty();
        assertThat(JournalHead.ofNode(folder(2)).forks())
                .hasSize(1)
                .isEqualTo(JournalHead.ofNode(folder(0)).forks());
    }

    private Node startRestored(int node) throws IOException {
        TestFolder files = new TestFolder(folder(node)).commands(20);
        new JournalHead(Timelines.NONE, List.of(new JournalHead.Fork(2, files.end())), files.end(), 0)
                .storeOrigin(folder(node));
        return start(node, files);
    }

    /** Returns a node whose journal begins in its third file, with two snapshots. */
    private TestFolder traded(int node) {
        return new TestFolder(folder(node))
                .commands(150)
                .purge()
                .snapshot()
                .commands(20)
                .snapshot()
                .commands(30);
    }

    private void assertSameFiles(int one, int other) throws IOException {
        NodeFolder expected = new NodeFolder(folder(other));
        assertThat(new NodeFolder(folder(one)).segments().keySet())
                .isEqualTo(expected.segments().keySet());
        for (Path file : NodeFolder.list(expected.archive())) {
            if (file.toString().endsWith(".rec")) {
                assertThat(folder(one).resolve("archive").resolve(file.getFileName()))
                        .hasSameBinaryContentAs(file);
            }
        }
    }

    private Path folder(int node) {
        return directory.resolve("node-" + node);
    }

    private Member member(int node) {
        Path secrets = directory.resolve("secrets");
        return new Member(node, ports, folder(node), secrets, Keyring.read(secrets, ProcessRole.values()), "", 0);
    }

    private Node start(int number, TestFolder files) throws IOException {
        files.write();
        return start(number);
    }

    private Node start(int number) throws IOException {
        Files.createDirectories(folder(number));
        Node node = new Node(member(number));
        nodes.add(node);
        node.nodeRepair.open();
        return node;
    }

    private void tick(int times) {
        for (int i = 0; i < times; i++) {
            nodes.stream().filter(node -> node.ends.isEmpty()).forEach(node -> node.nodeRepair.tick());
        }
    }

    private static final class Node implements NodeComponents {
        final NodeRepair nodeRepair;
        final List<String> ends = new ArrayList<>();
        int launches;
        int snapshots;
        private volatile Progress progress = Progress.NONE;

        Node(Member member) {
            nodeRepair = new NodeRepair(member, this);
        }

        Node lead(TestFolder files) {
            progress = new Progress(ElectionState.CLOSED, true, files.end());
            return this;
        }

        Node follow(TestFolder files) {
            progress = new Progress(ElectionState.CLOSED, false, files.end());
            return this;
        }

        @Override
        public void launch() {
            launches++;
            progress = new Progress(ElectionState.CANVASS, false, 0);
        }

        @Override
        public void stop() {
            progress = Progress.NONE;
        }

        @Override
        public Progress progress() {
            return progress;
        }

        @Override
        public long recorded(long recording) {
            return -1;
        }

        @Override
        public void requestSnapshot() {
            snapshots++;
        }

        @Override
        public void end(Throwable why) {
            ends.add(String.valueOf(why.getMessage()));
        }
    }
}
