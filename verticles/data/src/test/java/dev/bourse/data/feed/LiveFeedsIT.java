package dev.bourse.data.feed;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.bourse.files.record.RecordVerdict;
import dev.bourse.market.instrument.InstrumentDraft;
import dev.bourse.platform.cluster.TestNode;
import io.vertx.core.http.HttpServer;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.json.JsonObject;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Feeds of live vendors with real connections. */
final class LiveFeedsIT {
    private static final TestNode test = TestNode.alone();

    private final FeedRun run = new FeedRun(test);
    private final List<String> ticks = run.ticks();
    private final AtomicBoolean room = run.room();

    @BeforeAll
    static void start() {
        test.node().instruments().add(new InstrumentDraft("ABC", 2, 0, 1, 1, 0)).await();
    }

    @AfterAll
    static void end() {
        test.close();
    }

    @AfterEach
    void stop() {
        run.stop();
    }

    private HttpResponse<String> post(int port, String body, String... headers) throws Exception {
        HttpRequest.Builder request = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + "/v1/ticks"))
                .POST(HttpRequest.BodyPublishers.ofString(body));
        if (headers.length > 0) {
            request.headers(headers);
        }
        try (HttpClient client = HttpClient.newHttpClient()) {
            return client.send(request.build(), HttpResponse.BodyHandlers.ofString());
        }
    }

    /** Sends the text and reads until the connection ends. */
    private static String talk(Socket socket, String text) throws IOException {
        write(socket, text);
        return new String(socket.getInputStream().readAllBytes(), StandardCharsets.US_ASCII);
    }

    private static void trickle(Socket socket) {
        try {
            write(socket, "T");
        } catch (IOException ended) {
            throw new UncheckedIOException(ended);
        }
    }

    private static void write(Socket socket, String text) throws IOException {
        socket.getOutputStream().write(text.getBytes(StandardCharsets.US_ASCII));
    }

    @Test
    void aTcpVendorContinuesAfterItsLastAcknowledgedTick() throws Exception {
        int port = run.tcp(Map.of(), false);
        try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
            assertThat(talk(socket, "HELLO acme\nT 1 1000 ABC 1.5 10\nBYE\n"))
                    .startsWith("WELCOME 0\n")
                    .endsWith("BYE\n");
        }
        try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
            assertThat(talk(socket, "HELLO acme\nT 1 1000 ABC 1.5 10\nT 2 1001 ABC 1.6 10\nPING\nBYE\n"))
                    .startsWith("WELCOME 1\n");
        }
        assertThat(ticks).containsExactly("ABC 1000000 150 10", "ABC 1001000 160 10");
        assertThat(run.feed().report().notTicks()).isEqualTo(Map.of(RecordVerdict.REPEATED, 1L));
    }

    @Test
    void aTcpClientThatIsTooSlowIsDisconnected() throws Exception {
        int port = run.tcp(Map.of(), false);
        try (Socket slow = new Socket(InetAddress.getLoopbackAddress(), port);
                Socket silent = new Socket(InetAddress.getLoopbackAddress(), port);
                ScheduledExecutorService pace = Executors.newSingleThreadScheduledExecutor()) {
            write(slow, "HELLO slow\n");
            // A write fails after the feed has closed the connection. This ends the periodic task.
            ScheduledFuture<?> trickle = pace.scheduleAtFixedRate(() -> trickle(slow), 0, 100, TimeUnit.MILLISECONDS);
            // Reading to the end would fail with a reset if the feed closes while a byte is unread.
            BufferedReader answers =
                    new BufferedReader(new InputStreamReader(slow.getInputStream(), StandardCharsets.US_ASCII));
            assertThat(answers.lines().anyMatch(line -> line.startsWith("ERROR line_timeout")))
                    .isTrue();
            assertThat(new String(silent.getInputStream().readAllBytes(), StandardCharsets.US_ASCII))
                    .startsWith("ERROR line_timeout");
            assertThatThrownBy(trickle::get).hasCauseInstanceOf(UncheckedIOException.class);
        }
        try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
            talk(socket, "HELLO acme\nT 1 1000 ABC 1.5 10\nBYE\n");
        }
        assertThat(ticks).containsExactly("ABC 1000000 150 10");
    }

    @Test
    void aTcpVendorIsNotReadWhileThereIsNoRoom() throws Exception {
        int port = run.tcp(Map.of(), false);
        room.set(false);
        StringBuilder lines = new StringBuilder("HELLO acme\n");
        for (int sequence = 1; sequence <= 50_000; sequence++) {
            lines.append("T ")
                    .append(sequence)
                    .append(" 1000 ABC 1.5 ")
                    .append(sequence)
                    .append('\n');
        }
        lines.append("BYE\n");
        try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
            Thread writer = Thread.startVirtualThread(() -> {
                try {
                    write(socket, lines.toString());
                } catch (IOException broken) {
                    throw new UncheckedIOException(broken);
                }
            });
            assertThat(new String(socket.getInputStream().readNBytes(10), StandardCharsets.US_ASCII))
                    .isEqualTo("WELCOME 0\n");
            assertThat(run.feed().report().accepted()).isZero();
            room.set(true);
            run.resume();
            assertThat(new String(socket.getInputStream().readAllBytes(), StandardCharsets.US_ASCII))
                    .contains("ACK ")
                    .endsWith("BYE\n");
            writer.join();
        }
        assertThat(ticks).hasSize(50_000);
        assertThat(ticks.getLast()).isEqualTo("ABC 1000000 150 50000");
    }

    @Test
    void tcpConnectionsAreLimitedAndNewSymbolsAreAdded() throws Exception {
        int port = run.tcp(new TcpFeed.Limits(1, Duration.ofSeconds(5)), Map.of(), true);
        try (Socket first = new Socket(InetAddress.getLoopbackAddress(), port)) {
            write(first, "HELLO acme\n");
            assertThat(new String(first.getInputStream().readNBytes(10), StandardCharsets.US_ASCII))
                    .isEqualTo("WELCOME 0\n");
            try (Socket second = new Socket(InetAddress.getLoopbackAddress(), port)) {
                assertThat(new String(second.getInputStream().readAllBytes(), StandardCharsets.US_ASCII))
                        .startsWith("ERROR connections");
            }
            talk(first, "T 1 1000 FRESH 1.5 10\nT 2 1001 FRESH 1.6 10\nT 3 1001 F,SH 1.6 10\nBYE\n");
        }
        assertThat(ticks).containsExactly("FRESH 1000000 150000000 1000000000", "FRESH 1001000 160000000 1000000000");
        assertThat(run.feed().report().rejected()).isEqualTo(Map.of(RecordVerdict.SYMBOL, 1L));
    }

    @Test
    void invalidHttpLinesAreReportedAndRepeatedOnesAreSkipped() throws Exception {
        int port = run.http(Map.of());
        String body = """
            {"sequence":1,"timestamp":1000,"symbol":"ABC","price":"1.50","size":10}
            {"sequence":2,"timestamp":1000,"symbol":"ABC","price":1e30,"size":10}
            {"sequence":3,"timestamp":1000,"symbol":"NONE","price":1.5,"size":10}

            {"sequence":4,"timestamp":"1970-01-01T00:16:41Z","symbol":"ABC","price":1.6,"size":"20"}
            {"sequence":5,"timest
            """;

        HttpResponse<String> first = post(port, body, "Bourse-Vendor", "acme");
        HttpResponse<String> again = post(port, body, "Bourse-Vendor", "acme");

        assertThat(first.statusCode()).isEqualTo(200);
        assertThat(new JsonObject(first.body())).isEqualTo(new JsonObject("""
            {"lines":6,"accepted":2,"corrected":0,"repeated":0,"rejected":3,"lastSequence":4,"late":[],"faults":[
             {"line":2,"reason":"price_range",
              "detail":
              "a price is too large, an amount is not positive, or a bar's open or close is outside its range"},
             {"line":3,"reason":"unknown_symbol","detail":"no instrument has this symbol, and the feed cannot add it"},
             {"line":6,"reason":"truncated","detail":"the line ends before its JSON object does"}]}
            """));
        assertThat(new JsonObject(again.body()).getInteger("repeated")).isEqualTo(4);
        assertThat(ticks).containsExactly("ABC 1000000 150 10", "ABC 1001000 160 20");
    }

    @Test
    void anHttpBodyAboveTheLimitIsRejected() throws Exception {
        int port = run.http(new HttpFeed.Limits(64, 1_024, Duration.ofSeconds(15), Duration.ofSeconds(2)), Map.of());
        String line = "{\"timestamp\":1000,\"symbol\":\"ABC\",\"price\":1.5,\"size\":10}\n";

        assertThat(post(port, line.repeat(100)).statusCode()).isEqualTo(413);
        try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
            String chunk = "400\r\n" + " ".repeat(1024) + "\r\n";
            write(
                    socket,
                    "POST /v1/ticks HTTP/1.1\r\nHost: localhost\r\nTransfer-Encoding: chunked\r\n\r\n" + chunk + chunk);
            assertThat(new String(socket.getInputStream().readAllBytes(), StandardCharsets.US_ASCII))
                    .startsWith("HTTP/1.1 413");
        }
        assertThat(ticks).isEmpty();
        assertThat(post(port, line).statusCode()).isEqualTo(200);
    }

    @Test
    void httpRequestsFailWithoutRoomOrWithoutAToken() throws Exception {
        int port = run.http(
                new HttpFeed.Limits(64, 1 << 20, Duration.ofSeconds(15), Duration.ofMillis(50)),
                Map.of("data.http.tokens", "acme=secret"));
        String line = "{\"timestamp\":1000,\"symbol\":\"ABC\",\"price\":1.5,\"size\":10}\n";
        room.set(false);
        HttpResponse<String> full = post(port, line, "Bourse-Vendor", "acme", "Authorization", "Bearer secret");
        HttpResponse<String> unauthorized = post(port, line, "Bourse-Vendor", "acme");

        assertThat(full.statusCode()).isEqualTo(503);
        assertThat(new JsonObject(full.body()).getInteger("lines")).isZero();
        assertThat(unauthorized.statusCode()).isEqualTo(401);
    }

    @Test
    void anHttpClientThatIsTooSlowIsDisconnected() throws Exception {
        int port = run.http(new HttpFeed.Limits(64, 1 << 20, Duration.ofMillis(200), Duration.ofSeconds(2)), Map.of());
        try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
            OutputStream output = socket.getOutputStream();
            output.write("POST /v1/ti".getBytes(StandardCharsets.US_ASCII));
            assertThat(socket.getInputStream().read()).isEqualTo(-1);
        }
    }

    @Test
    void pollingSkipsUnchangedContentAndContinuesAfterFailures() {
        AtomicInteger calls = new AtomicInteger();
        HttpServer vendor = test.node()
                .vertx()
                .createHttpServer()
                .requestHandler(request -> serve(request, calls.incrementAndGet()))
                .listen(0, "127.0.0.1")
                .await();
        run.start(
                new PollFeed(new PollFeed.Limits(1 << 20, Duration.ofSeconds(10), Duration.ofMillis(40))),
                Map.of(
                        "data.poll.url",
                        "http://127.0.0.1:" + vendor.actualPort() + "/ticks",
                        "data.poll.interval",
                        "10ms"),
                false);

        await().until(() -> calls.get() > 6);
        assertThat(ticks).containsExactly("ABC 1000000 150 10", "ABC 1001000 160 10");
        vendor.close().await();
    }

    private static void serve(HttpServerRequest request, int call) {
        String first = "{\"sequence\":1,\"timestamp\":1000,\"symbol\":\"ABC\",\"price\":1.5,\"size\":10}\n";
        String second = "{\"sequence\":2,\"timestamp\":1001,\"symbol\":\"ABC\",\"price\":1.6,\"size\":10}\n";
        if (call == 2) {
            request.response().setStatusCode(500).end();
        } else if ("\"v2\"".equals(request.getHeader("if-none-match"))) {
            request.response().setStatusCode(304).end();
        } else {
            String tag = call == 1 ? "\"v1\"" : "\"v2\"";
            request.response().putHeader("etag", tag).end(call == 1 ? first : first + second);
        }
    }
}
