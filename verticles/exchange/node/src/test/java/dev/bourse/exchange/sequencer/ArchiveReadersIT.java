package dev.bourse.exchange.sequencer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.bourse.exchange.access.ProcessRole;
import dev.bourse.exchange.archive.ArchiveContents;
import dev.bourse.exchange.client.ClientOptions;
import dev.bourse.exchange.client.ConnectedOutputs;
import dev.bourse.exchange.client.ExchangeAddress;
import dev.bourse.exchange.client.ExchangeConnection;
import dev.bourse.exchange.follow.Digest;
import dev.bourse.exchange.output.FollowedOutputs;
import dev.bourse.exchange.output.OutputsPurgedException;
import dev.bourse.exchange.sequencer.NodeOptions.JournalOptions;
import dev.bourse.platform.process.FreePorts;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.agrona.concurrent.SleepingMillisIdleStrategy;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A reader on the network gets the outputs that a real node has purged. */
@Timeout(300)
class ArchiveReadersIT {
    @TempDir
    Path directory;

    private final TestMarket market = new TestMarket();
    private final List<String> ends = new ArrayList<>();

    @Test
    @DisplayName("A reader gets the same outputs from an archive that only commands can write and read")
    void outputsComeFromTheArchive() throws IOException {
        Path archive = directory.resolve("archive");
        NodeOptions options =
                options("install -D %p " + archive + "/%f", "cp " + archive + "/%f %p", FreePorts.firstOf(10));
        FollowedOutputs.Source source = remote(options);
        try (SequencerNode node = SequencerNode.start(options, ends::add);
                TestClient client = new TestClient(node.driverDirectory(), ClientOptions.local(node.keys()))) {
            client.sendAll(market.opening());
            Digest live = new Digest();
            List<Long> snapshots = new ArrayList<>();
            while (snapshots.size() < 3 || hasBeginning(options)) {
                snapshots.add(trade(node, client, source, live));
            }
            client.await("a purge", () -> isPurged(source));

            assertThat(read(source.complete(1), new Digest(), live.number).hash).isEqualTo(live.hash);
            assertThat(source.timelines()).isEqualTo(node.counts().timelines());
            assertThat(source.stateBefore(snapshots.get(1) - 1).number()).isEqualTo(snapshots.get(0));
            assertThat(source.stateAfter(snapshots.get(0) + 1).number()).isEqualTo(snapshots.get(1));

            Files.move(archive, directory.resolve("away"));
            assertThatThrownBy(() -> read(source.complete(1), new Digest(), 1))
                    .isInstanceOf(OutputsPurgedException.class)
                    .hasMessageContaining("no archive has output 1")
                    .hasMessageContaining("its archive cannot be read");
        }
        assertThat(ends).isEmpty();
    }

    @Test
    @DisplayName("Without an archive, a node keeps the outputs that readers in its process still need")
    void neededOutputsAreKept() throws IOException {
        NodeOptions options = options("", "", FreePorts.firstOf(10));
        try (SequencerNode node = SequencerNode.start(options, ends::add);
                TestClient client = new TestClient(node.driverDirectory(), ClientOptions.local(node.keys()))) {
            FollowedOutputs.Source source =
                    ConnectedOutputs.over(() -> node.connect(Duration.ofSeconds(5), error -> {}));
            node.keepOutputsFrom(() -> 1);
            client.sendAll(market.opening());
            Digest live = new Digest();
            for (int snapshot = 0; snapshot < 3 || hasBeginning(options); snapshot++) {
                trade(node, client, source, live);
            }
            assertThat(read(source.lasting(1), new Digest(), live.number).hash).isEqualTo(live.hash);

            node.keepOutputsFrom(() -> live.number);
            trade(node, client, source, live);
            client.await("a purge", () -> isPurged(source));
        }
    }

    /** Trades, reads the outputs, and takes a snapshot. Returns its last output. */
    private long trade(SequencerNode node, TestClient client, FollowedOutputs.Source source, Digest live) {
        client.sendAll(market.orders(5_000));
        client.awaitAnswers();
        read(source.lasting(live.number + 1), live, client.lastOutput());
        long expected = node.counts().snapshots() + 1;
        node.requestSnapshot();
        client.await("snapshot " + expected, () -> node.counts().snapshots() == expected);
        return node.counts().snapshotOutput();
    }

    private static boolean hasBeginning(NodeOptions options) {
        try {
            ArchiveContents contents = ArchiveContents.read(options.directory());
            return contents.journal().isEmpty() || contents.hasBeginning();
        } catch (IOException unreadable) {
            throw new UncheckedIOException(unreadable);
        }
    }

    /** A reader blocks the deletion of what it reads, so this leaves the node time between two attempts. */
    private static boolean isPurged(FollowedOutputs.Source source) {
        new SleepingMillisIdleStrategy(700).idle();
        try {
            read(source.lasting(1), new Digest(), 1);
            return false;
        } catch (OutputsPurgedException gone) {
            return true;
        }
    }

    private static Digest read(FollowedOutputs outputs, Digest into, long last) {
        try (outputs) {
            while (into.number < last && !Thread.currentThread().isInterrupted()) {
                int read = outputs.poll((number, buffer, offset, length) -> {
                    if (number <= last) {
                        into.onOutput(buffer, offset, length);
                    }
                });
                new SleepingMillisIdleStrategy(1).idle(read);
            }
        }
        return into;
    }

    private FollowedOutputs.Source remote(NodeOptions options) {
        ExchangeAddress address = new ExchangeAddress(options.ports(), options.secrets(), "127.0.0.1");
        return ConnectedOutputs.over(() -> ExchangeConnection.remote(
                address, ProcessRole.READER, "test-" + options.ports().base(), Duration.ofSeconds(5), error -> {}));
    }

    private NodeOptions options(String archive, String fetch, int port) {
        NodeOptions small = NodeUnderTest.keeping(1 << 20, directory, port);
        return new NodeOptions(
                small.directory(),
                0,
                small.ports(),
                small.secrets(),
                small.timeouts(),
                new JournalOptions(0, 1 << 20, Duration.ZERO, 2, 1 << 20, 1 << 20, archive, Duration.ZERO, 0, fetch),
                small.resources(),
                small.sessions());
    }
}
