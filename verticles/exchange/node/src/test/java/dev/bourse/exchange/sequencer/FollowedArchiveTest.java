package dev.bourse.exchange.sequencer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.bourse.exchange.archive.FollowedArchive;
import dev.bourse.exchange.client.ClientOptions;
import dev.bourse.exchange.message.MessageText;
import dev.bourse.exchange.output.FollowedOutputs;
import dev.bourse.platform.process.FreePorts;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A second site follows the archive of a running node. */
class FollowedArchiveTest {
    @TempDir
    private Path directory = Path.of("");

    private final TestMarket market = new TestMarket();
    private final MessageText text = new MessageText();
    private final List<String> followed = new ArrayList<>();

    @Test
    @DisplayName("A reader of the archive receives all outputs while the node runs, and its time advances without them")
    void followsARunningNode() throws Exception {
        Path archive = directory.resolve("archive");
        NodeOptions options = NodeUnderTest.archiving(archive.toString(), directory, FreePorts.firstOf(10));
        try (SequencerNode node = SequencerNode.start(options, why -> {});
                TestClient client = new TestClient(node.driverDirectory(), ClientOptions.local(node.keys()))) {
            client.sendAll(market.opening());
            client.awaitAnswers();
            client.await("the first archive", () -> Files.exists(archive.resolve("index")));
            FollowedArchive site = new FollowedArchive(archive, 0);
            try (FollowedOutputs outputs = site.open(1)) {
                for (int i = 0; i < 3; i++) {
                    client.sendAll(market.orders(4_000));
                    client.awaitAnswers();
                    client.await("the outputs in the archive", () -> follow(outputs) == client.lastOutput());
                }
                assertThat(followed)
                        .isEqualTo(client.outputs(options.outputSources("127.0.0.1"), 1, client.lastOutput()));
                assertThat(site.commandNumber()).isEqualTo(node.counts().commandNumber());

                long time = site.time();
                client.await("a later time", () -> follow(outputs) > 0 && site.time() > time);
            }
            assertThat(site.time()).isZero();
        }
    }

    @Test
    @DisplayName("A folder without an archive, and an archive with a missing file, are rejected")
    void rejectsIncompleteArchives() throws Exception {
        Path archive = directory.resolve("archive");
        NodeOptions options = NodeUnderTest.archiving(archive.toString(), directory, FreePorts.firstOf(10));
        try (SequencerNode node = SequencerNode.start(options, why -> {});
                TestClient client = new TestClient(node.driverDirectory(), ClientOptions.local(node.keys()))) {
            client.sendAll(market.opening());
            client.sendAll(market.orders(20_000));
            client.awaitAnswers();
        }
        Path lost = file(archive, 1 << 20);
        Files.delete(lost);

        assertThatThrownBy(() -> new FollowedArchive(directory, 0))
                .hasMessageStartingWith(directory + " is neither an archive (it has no index file) nor");
        try (FollowedOutputs outputs = new FollowedArchive(archive, 0).open(1)) {
            assertThatThrownBy(() -> readAll(outputs)).hasMessageContaining(lost.toString());
        }
    }

    private void readAll(FollowedOutputs outputs) {
        int before = -1;
        while (followed.size() > before) {
            before = followed.size();
            follow(outputs);
        }
    }

    private static Path file(Path archive, int position) {
        return archive.resolve("journal/1-%016d".formatted(position));
    }

    private int follow(FollowedOutputs outputs) {
        outputs.poll((number, buffer, offset, length) -> followed.add(text.text(buffer, offset)));
        return followed.size();
    }
}
