package dev.bourse.exchange.sequencer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.bourse.exchange.ExchangeOptions;
import dev.bourse.exchange.client.ClientOptions;
import dev.bourse.exchange.protocol.Side;
import dev.bourse.platform.config.Settings;
import dev.bourse.platform.config.StartFailure;
import dev.bourse.platform.process.FreePorts;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** The pin of the matching thread, as the kernel reports it. */
@EnabledOnOs(value = OS.LINUX, disabledReason = "only Linux can pin a thread")
class CpuPinTest {
    private static final Path THIS_THREAD = Path.of("/proc/thread-self");

    @TempDir
    Path directory;

    private final String usual = processors(THIS_THREAD);
    private final String first = usual.split("[-,]", -1)[0];

    @Test
    @DisplayName("Only the matching thread is pinned, also after trades and a snapshot")
    void pinsOneThread() throws Exception {
        assumeTrue(!usual.equals(first), "needs two processors");
        NodeOptions options = pinnedTo(first);
        TestMarket market = new TestMarket();
        try (SequencerNode node = SequencerNode.start(options, reason -> {});
                TestClient client = new TestClient(node.driverDirectory(), ClientOptions.local(node.keys()))) {
            client.sendAll(market.opening());
            client.sendAll(List.of(market.order(1, Side.SELL, 100, 10), market.order(2, Side.BUY, 100, 4)));
            client.awaitAnswers();
            client.await("snapshot", () -> {
                node.requestSnapshot();
                return node.counts().snapshots() > 0;
            });

            assertThat(pinnedThreads()).containsOnly("clustered-servi on " + first);
        }
    }

    @Test
    @DisplayName("When a failure of the matching thread ends the node, the thread that cleans up is not pinned")
    void endsWithoutThePin() throws Exception {
        assumeTrue(!usual.equals(first), "needs two processors");
        NodeOptions options = pinnedTo(first);
        List<String> seen = new CopyOnWriteArrayList<>();
        OutputSink.Opening failing = (cluster, next) -> {
            seen.add("fails on " + processors(THIS_THREAD));
            throw new RecordedOutputs.NodeFailure("no outputs");
        };
        try (SequencerNode _ = SequencerNode.start(
                options,
                reason -> seen.add("ends on " + processors(THIS_THREAD)),
                node -> new SequencerService(
                        options, failing, () -> {}, () -> true, node.counts(), SequencerService.LogTime.IGNORED))) {
            await().until(() -> seen.size() == 2);
        }

        assertThat(seen).containsExactly("fails on " + first, "ends on " + usual);
    }

    @Test
    @DisplayName("A processor that does not exist is refused before the node touches its directory")
    void refusesUnknownProcessor() throws Exception {
        NodeOptions options = pinnedTo("8191");

        assertThatThrownBy(() -> SequencerNode.start(options, reason -> {}))
                .isInstanceOf(StartFailure.class)
                .hasMessage("exchange.matching-cpu must be an online CPU that this process"
                        + " may use, but is 8191 (sched_setaffinity failed with errno 22)");
        assertThat(directory).isEmptyDirectory();
        assertThat(processors(THIS_THREAD)).isEqualTo(usual);
    }

    private NodeOptions pinnedTo(String cpu) throws IOException {
        NodeOptions small = NodeUnderTest.options(directory, 0, 1, FreePorts.firstOf(10));
        Settings settings = Settings.of(Map.of("exchange.matching-cpu", cpu, "exchange.expected-orders", "1000"));
        return new NodeOptions(
                small.directory(),
                small.node(),
                small.ports(),
                small.secrets(),
                small.timeouts(),
                small.journal(),
                ExchangeOptions.from(settings).resources(),
                small.sessions());
    }

    private List<String> pinnedThreads() throws IOException {
        List<String> pinned = new ArrayList<>();
        try (Stream<Path> threads = Files.list(Path.of("/proc/self/task"))) {
            for (Path thread : threads.toList()) {
                try {
                    if (!processors(thread).equals(usual)) {
                        pinned.add(status(thread, "Name") + " on " + processors(thread));
                    }
                } catch (UncheckedIOException ended) {
                    // The thread has ended since it was listed.
                }
            }
        }
        return pinned;
    }

    private static String processors(Path thread) {
        return status(thread, "Cpus_allowed_list");
    }

    private static String status(Path thread, String field) {
        try (Stream<String> lines = Files.lines(thread.resolve("status"))) {
            return lines.filter(line -> line.startsWith(field + ":"))
                    .map(line -> line.substring(field.length() + 1).strip())
                    .findFirst()
                    .orElseThrow();
        } catch (IOException unreadable) {
            throw new UncheckedIOException(unreadable);
        }
    }
}
