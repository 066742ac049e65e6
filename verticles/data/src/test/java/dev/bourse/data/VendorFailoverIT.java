package dev.bourse.data;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.hamcrest.Matchers.equalTo;

import dev.bourse.data.TickCollector.Tick;
import dev.bourse.data.feed.Feed;
import dev.bourse.data.feed.HttpFeed;
import dev.bourse.data.feed.TcpFeed;
import dev.bourse.platform.cluster.TestNode;
import dev.bourse.platform.cluster.TestNode.TestCluster;
import dev.bourse.platform.config.Settings;
import dev.bourse.platform.time.Polling;
import io.vertx.core.json.JsonObject;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Vendors that are connected to one of two data processes, of which one is killed. A third process reads the log. */
final class VendorFailoverIT {
    private static final int SYMBOLS = 40;
    private static final int TICKS = 20_000;

    private final TestCluster cluster = TestNode.cluster().with("cluster.partitions", "16");

    private static DataOptions run(TestNode node, String feed) {
        Settings settings = Settings.of(Map.of("data.feed", feed, "data." + feed + ".address", "127.0.0.1:0"));
        Feed patient = new HttpFeed(new HttpFeed.Limits(64, 1 << 20, Duration.ofSeconds(15), Duration.ofMinutes(1)));
        DataOptions options = DataOptions.from(settings, Optional.of(patient));
        assertThat(settings.faults()).isEmpty();
        node.node()
                .vertx()
                .deployVerticle(new DataVerticle(node.node(), options))
                .await();
        return options;
    }

    private static int tcpPort(DataOptions options) {
        return ((TcpFeed) options.feeds().getFirst()).port();
    }

    private static void awaitSafe(TestNode node) {
        await().until(() -> node.node().hazelcast().getPartitionService().isClusterSafe());
    }

    /** A vendor that numbers its ticks and repeats those that were not acknowledged. */
    private static final class Acme {
        private long acknowledged;

        /** Sends the unacknowledged ticks until {@code until} is acknowledged or the connection ends. */
        void talk(int port, long until) throws IOException {
            talk(port, until, () -> {});
        }

        /** As {@link #talk(int, long)}, and runs {@code midway} once after the first acknowledgement. */
        void talk(int port, long until, Runnable midway) throws IOException {
            boolean before = true;
            try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port);
                    BufferedReader answers = new BufferedReader(
                            new InputStreamReader(socket.getInputStream(), StandardCharsets.US_ASCII))) {
                write(socket, "HELLO acme\n");
                long welcome = number(answers.readLine());
                assertThat(welcome).isGreaterThanOrEqualTo(acknowledged);
                send(socket, welcome + 1);
                String line;
                while (acknowledged < until && (line = answers.readLine()) != null) {
                    assertThat(line).matches("(ACK|GAP) \\d+");
                    if (line.startsWith("ACK")) {
                        acknowledged = Math.max(acknowledged, number(line));
                    }
                    if (before && acknowledged > 0) {
                        before = false;
                        midway.run();
                    }
                }
            }
        }

        long acknowledged() {
            return acknowledged;
        }

        private static void send(Socket socket, long from) {
            Thread.startVirtualThread(() -> {
                StringBuilder lines = new StringBuilder();
                try {
                    for (long sequence = from; sequence <= TICKS; sequence++) {
                        lines.append("T %d %d S%d %d 1\n"
                                .formatted(sequence, 1_700_000_000_000L + sequence, sequence % SYMBOLS, sequence));
                        if (lines.length() > 8_192 || sequence == TICKS) {
                            write(socket, lines.toString());
                            lines.setLength(0);
                        }
                    }
                } catch (IOException ended) {
                    // The process has ended. The unacknowledged ticks are sent again to another one.
                }
            });
        }

        private static void write(Socket socket, String text) throws IOException {
            socket.getOutputStream().write(text.getBytes(StandardCharsets.US_ASCII));
        }

        private static long number(String line) {
            return Long.parseLong(line.substring(line.indexOf(' ') + 1));
        }
    }

    private static void assertComplete(LoggedTicks log) {
        await().pollInterval(Polling.SLOW).until(log::count, equalTo(TICKS));
        List<Tick> all = log.ticks();
        for (int symbol = 0; symbol < SYMBOLS; symbol++) {
            String name = "S" + symbol;
            List<Tick> expected = new ArrayList<>();
            for (long sequence = symbol == 0 ? SYMBOLS : symbol; sequence <= TICKS; sequence += SYMBOLS) {
                expected.add(new Tick(
                        name,
                        expected.size() + 1,
                        1_700_000_000_000L + sequence,
                        sequence * 100_000_000L,
                        100_000_000));
            }
            assertThat(all.stream().filter(tick -> tick.symbol().equals(name))).containsExactlyElementsOf(expected);
        }
        log.assertOrdered();
    }

    @Test
    @Tag("long")
    void afterTheOwnerOfPartitionsIsKilledTheLogHasEveryTickOnce() throws Exception {
        try (TestNode reader = cluster.start("web");
                TestNode receiver = cluster.start("data");
                TestNode owner = cluster.start("data")) {
            awaitSafe(reader);
            int port = tcpPort(run(receiver, "tcp"));
            run(owner, "tcp");
            TestNode.awaitShares(DataGroup.NAME, receiver, owner);
            LoggedTicks log = new LoggedTicks(reader.node());
            Acme acme = new Acme();
            acme.talk(port, TICKS, () -> {
                awaitSafe(reader);
                owner.kill();
            });

            assertThat(acme.acknowledged()).isEqualTo(TICKS);
            assertComplete(log);
        }
    }

    @Test
    void aVendorContinuesAtAnotherProcessAfterAKill() throws Exception {
        try (TestNode reader = cluster.start("web");
                TestNode receiver = cluster.start("data");
                TestNode other = cluster.start("data")) {
            awaitSafe(reader);
            int port = tcpPort(run(receiver, "tcp"));
            int second = tcpPort(run(other, "tcp"));
            TestNode.awaitShares(DataGroup.NAME, receiver, other);
            LoggedTicks log = new LoggedTicks(reader.node());
            Acme acme = new Acme();
            acme.talk(port, TICKS / 10);
            awaitSafe(reader);
            receiver.kill();
            acme.talk(second, TICKS);

            assertThat(acme.acknowledged()).isEqualTo(TICKS);
            assertComplete(log);
        }
    }

    @Test
    void anHttpRequestSucceedsAfterItsTicksAreInTheLog() throws Exception {
        try (TestNode first = cluster.start("data");
                TestNode second = cluster.start("data")) {
            int port = ((HttpFeed) run(first, "http").feeds().getFirst()).port();
            int other = ((HttpFeed) run(second, "http").feeds().getFirst()).port();
            TestNode.awaitShares(DataGroup.NAME, first, second);
            LoggedTicks log = new LoggedTicks(first.node());
            StringBuilder numbered = new StringBuilder();
            StringBuilder plain = new StringBuilder();
            for (int line = 1; line <= 100; line++) {
                String tick = "\"timestamp\":%d,\"symbol\":\"S%d\",\"price\":%d,\"size\":1}\n"
                        .formatted(1_700_000_000_000L + line, line % SYMBOLS, line);
                numbered.append("{\"sequence\":").append(line).append(',').append(tick);
                plain.append('{').append(tick);
            }

            assertThat(post(port, numbered.toString()).getInteger("accepted")).isEqualTo(100);
            assertThat(log.count()).isEqualTo(100);
            assertThat(post(other, numbered.toString()).getInteger("repeated")).isEqualTo(100);
            assertThat(log.count()).isEqualTo(100);
            assertThat(post(other, plain.toString()).getInteger("accepted")).isEqualTo(100);
            assertThat(log.count()).isEqualTo(200);

            // One of the processes forwards these lines. The owner of the instrument knows which quote is late.
            String mixed = """
                {"timestamp":1700000009,"symbol":"S1","kind":"quote","bid":1,"ask":2}
                {"timestamp":1699999990,"symbol":"S1","price":1,"size":1}
                {"timestamp":1700000008,"symbol":"S1","kind":"quote","bid":1,"ask":2}
                """;
            assertThat(post(port, mixed).getJsonArray("late")).containsExactly(3);
            assertThat(post(other, mixed).getJsonArray("late")).containsExactly(3);
            assertThat(log.count()).isEqualTo(210);
        }
    }

    @Test
    void resentBarsAreRecognisedThroughAnotherProcessAndAfterAFailover() throws Exception {
        try (TestNode survivor = cluster.start("data");
                TestNode killed = cluster.start("data")) {
            int port = ((HttpFeed) run(survivor, "http").feeds().getFirst()).port();
            int other = ((HttpFeed) run(killed, "http").feeds().getFirst()).port();
            TestNode.awaitShares(DataGroup.NAME, survivor, killed);
            LoggedTicks log = new LoggedTicks(survivor.node());
            long start = 1_380_893_400_000L;
            StringBuilder bars = new StringBuilder();
            for (int line = 0; line < 3 * SYMBOLS; line++) {
                bars.append(JsonObject.of("kind", "bar", "period", "1m", "open", 2, "high", 3, "low", 1, "close", 2)
                                .put("symbol", "S" + line % SYMBOLS)
                                .put("timestamp", start + line / SYMBOLS * 60_000L))
                        .append('\n');
            }
            String changed = bars.toString().replace("\"high\":3", "\"high\":4");

            assertThat(post(other, bars.toString()).getInteger("accepted")).isEqualTo(3 * SYMBOLS);
            assertThat(post(port, bars.toString()).getInteger("repeated")).isEqualTo(3 * SYMBOLS);
            assertThat(post(port, changed).getInteger("corrected")).isEqualTo(3 * SYMBOLS);
            awaitSafe(survivor);
            killed.kill();
            TestNode.awaitShares(DataGroup.NAME, survivor);

            assertThat(post(port, bars.toString()).getInteger("repeated")).isEqualTo(3 * SYMBOLS);
            assertThat(post(port, changed).getInteger("repeated")).isEqualTo(3 * SYMBOLS);
            assertThat(log.count()).isEqualTo(2 * 3 * SYMBOLS);
            await().until(() -> IntStream.range(0, 16)
                    .allMatch(partition ->
                            log.batches(partition).getLast().header().watermark() == start + 180_000));
        }
    }

    private static JsonObject post(int port, String body) throws Exception {
        try (HttpClient client = HttpClient.newHttpClient()) {
            HttpResponse<String> response = client.send(
                    HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + "/v1/ticks"))
                            .header("Bourse-Vendor", "acme")
                            .POST(HttpRequest.BodyPublishers.ofString(body))
                            .build(),
                    HttpResponse.BodyHandlers.ofString());
            assertThat(response.statusCode()).isEqualTo(200);
            return new JsonObject(response.body());
        }
    }
}
