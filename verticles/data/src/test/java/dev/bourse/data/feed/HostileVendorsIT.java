package dev.bourse.data.feed;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.bourse.files.record.RecordVerdict;
import dev.bourse.market.instrument.InstrumentDraft;
import dev.bourse.platform.cluster.TestNode;
import dev.bourse.platform.http.Strangers;
import io.vertx.core.json.JsonObject;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.Socket;
import java.net.SocketException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Invalid input on real connections. */
final class HostileVendorsIT {
    private static final int HUGE = 100 << 20;
    private static final TestNode test = TestNode.alone();

    private final FeedRun run = new FeedRun(test);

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

    /** A client that writes, and reads line by line. */
    private record Client(Socket socket, BufferedReader answers) implements AutoCloseable {
        static Client of(int port) throws IOException {
            Socket socket = new Socket(InetAddress.getLoopbackAddress(), port);
            return new Client(
                    socket,
                    new BufferedReader(new InputStreamReader(socket.getInputStream(), StandardCharsets.US_ASCII)));
        }

        void send(String text) throws IOException {
            socket.getOutputStream().write(text.getBytes(StandardCharsets.US_ASCII));
        }

        void send(byte[] part, long times) throws IOException {
            for (long sent = 0; sent < times; sent++) {
                socket.getOutputStream().write(part);
            }
        }

        List<String> lines(int count) throws IOException {
            String[] lines = new String[count];
            for (int index = 0; index < count; index++) {
                lines[index] = answers.readLine();
            }
            return Arrays.asList(lines);
        }

        @Override
        public void close() throws IOException {
            socket.close();
        }
    }

    private static byte[] part() {
        byte[] part = new byte[1 << 16];
        Arrays.fill(part, (byte) '1');
        return part;
    }

    @Test
    void aTcpLineAboveTheLimitIsRejectedWhileOthersAreServed() throws Exception {
        int port = run.tcp(new TcpFeed.Limits(64, Duration.ofMinutes(10)), Map.of(), false);
        byte[] part = part();
        try (Client huge = Client.of(port);
                Client other = Client.of(port)) {
            huge.send("HELLO huge\nT 1 1000 ABC ");
            assertThat(huge.lines(2)).containsExactly("WELCOME 0", "ACK 0");
            huge.send(part, 1);
            assertThat(huge.lines(1)).containsExactly("ERROR too_long a line must be at most 256 bytes");

            huge.send(part, HUGE / part.length / 2);
            other.send("HELLO other\nT 1 1000 ABC 1.5 10\nBYE\n");
            assertThat(other.lines(3)).containsExactly("WELCOME 0", "ACK 1", "BYE");
            huge.send(part, HUGE / part.length / 2);

            huge.send("\nT 1 1001 ABC 1.6 10\nBYE\n");
            assertThat(huge.lines(3)).containsExactly("ACK 1", "BYE", null);
        }
        assertThat(run.ticks()).containsExactly("ABC 1000000 150 10", "ABC 1001000 160 10");
        assertThat(run.feed().report().rejected()).isEqualTo(Map.of(RecordVerdict.TOO_LONG, 1L));
        assertThat(run.feed().report().newestRejections().getFirst().excerpt()).hasSizeLessThanOrEqualTo(120);
    }

    @Test
    void everyInvalidTcpLineIsAnsweredWithItsReason() throws Exception {
        int port = run.tcp(Map.of(), false);
        try (Client client = Client.of(port)) {
            client.send("HELLO acme\n");
            assertThat(client.lines(2)).containsExactly("WELCOME 0", "ACK 0");
            client.send("""
                T 1 1000 ABC
                T 1 1000 ABC 1e30 10
                T 2 1000 ABC 1.5 -10
                T 3 1000 NONE 1.5 10
                T 4 1000 ABC 1,5 10
                T 5 yesterday ABC 1.5 10
                T x 1000 ABC 1.5 10
                T 6 1000 ABC 1e-25 10
                T 7 1000 ^INDEX 1.5 10
                T 8 1000 ABC 1.5 10
                T 9 1000 AB\
                """);
            // Lines are processed as they arrive, so there may be acknowledgements in between.
            client.socket().shutdownOutput();
            assertThat(client.answers().lines().filter(line -> !line.startsWith("ACK")))
                    .containsExactly(
                            "ERROR truncated a trade has: sequence timestamp symbol price size [side] [conditions]",
                            "REJECT 1 price_range",
                            "REJECT 2 size_range",
                            "REJECT 3 unknown_symbol",
                            "REJECT 4 price",
                            "REJECT 5 time",
                            "ERROR sequence 'x' is not a positive integer",
                            "REJECT 6 price_scale",
                            "REJECT 7 symbol");
        }
        assertThat(run.ticks()).containsExactly("ABC 1000000 150 10");
        assertThat(run.feed().report().rejections()).isEqualTo(9);
    }

    @Test
    void anHttpBodyAboveTheLimitIsNotReadToItsEnd() throws Exception {
        int port = run.http(new HttpFeed.Limits(64, 65_536, Duration.ofSeconds(15), Duration.ofSeconds(2)), Map.of());
        String head = "POST /v1/ticks HTTP/1.1\r\nHost: localhost\r\n";
        try (Client declared = Client.of(port)) {
            declared.send(head + "Content-Length: " + HUGE + "\r\n\r\n");
            assertThat(declared.lines(1)).containsExactly("HTTP/1.1 413 Request Entity Too Large");
        }
        byte[] part = part();
        try (Client chunked = Client.of(port)) {
            chunked.send(head + "Transfer-Encoding: chunked\r\n\r\n" + Integer.toHexString(HUGE) + "\r\n");
            chunked.send(part, 1);
            chunked.send("1");
            assertThat(chunked.lines(1)).containsExactly("HTTP/1.1 413 Request Entity Too Large");
            assertThatThrownBy(() -> chunked.send(part, HUGE / part.length)).isInstanceOf(SocketException.class);
        }
        assertThat(run.ticks()).isEmpty();
        assertThat(run.feed().report().records()).isZero();
        assertThat(post(port, "{\"timestamp\":1000,\"symbol\":\"ABC\",\"price\":1.5,\"size\":10}\n")
                        .getInteger("accepted"))
                .isEqualTo(1);
    }

    @Test
    void everyInvalidHttpLineIsReportedWithItsReason() throws Exception {
        int port = run.http(Map.of());
        JsonObject answer = post(port, """
            {"timestamp":1000,"symbol":"ABC","price":1e30,"size":10}
            {"timestamp":1000,"symbol":"NONE","price":1.5,"size":10}
            {"timestamp":1000,"symbol":"ABC","price":1.5,"size":-10}
            {"timestamp":"noon","symbol":"ABC","price":1.5,"size":10}
            {"timestamp":1000,"symbol":"ABC"}
            not json
            {"timestamp":1000,"symbol":"ABC","price":1.5,"size":10}
            {"timestamp":1000,"sym\
            """);

        assertThat(answer.getJsonArray("faults").stream()
                        .map(JsonObject.class::cast)
                        .map(fault -> fault.getInteger("line") + " " + fault.getString("reason")))
                .containsExactly(
                        "1 price_range",
                        "2 unknown_symbol",
                        "3 size_range",
                        "4 time",
                        "5 truncated",
                        "6 malformed",
                        "8 truncated");
        assertThat(run.ticks()).containsExactly("ABC 1000000 150 10");
    }

    @Test
    void aForeignPageCannotPostTicks() {
        String tick = "{\"timestamp\":1000,\"symbol\":\"ABC\",\"price\":1.5,\"size\":10}\n";
        try (Strangers page = new Strangers(run.http(Map.of()))) {
            String form = Strangers.head(
                            "POST /v1/ticks",
                            "Origin: https://evil.example",
                            "Content-Type: text/plain",
                            "Content-Length: " + tick.length())
                    + tick;
            assertThat(page.status(form)).isEqualTo(403);
            assertThat(page.status(form.replace("localhost", "evil.example"))).isEqualTo(421);
        }
        assertThat(run.ticks()).isEmpty();
    }

    @Test
    void aVendorWithATokenCanUseAnyHostName() {
        try (Strangers clients = new Strangers(run.http(Map.of("data.http.tokens", "acme=secret")))) {
            for (String host : List.of("bourse-vendors:9402", "bourse-vendors.a.svc.cluster.local", "feed.example")) {
                String post = Strangers.head(
                                        "POST /v1/ticks",
                                        "Bourse-Vendor: acme",
                                        "Authorization: Bearer secret",
                                        "Content-Length: 1")
                                .replace("localhost", host)
                        + "\n";
                assertThat(clients.status(post)).as(host).isEqualTo(200);
                assertThat(clients.status(post.replace("secret", "guess")))
                        .as(host)
                        .isEqualTo(401);
            }
        }
    }

    @Test
    void aPageCannotHideLinesForTheTcpFeedInARequest() {
        try (Strangers page = new Strangers(run.tcp(Map.of(), false))) {
            String lines = "HELLO page\nT 1 1000 ABC 1.5 10\nBYE\n";
            for (String path : List.of("/", "/" + "x".repeat(300))) {
                assertThat(Strangers.untilClosed(page.open(Strangers.head("POST " + path) + lines)))
                        .doesNotContain("WELCOME");
            }
        }
        assertThat(run.ticks()).isEmpty();
    }

    @Test
    void strangersWithAllTcpConnectionsKeepNoVendorOut() {
        int port = run.tcp(new TcpFeed.Limits(4, Duration.ofMinutes(10)), Map.of(), false);
        try (Strangers clients = new Strangers(port)) {
            clients.open(8, "");
            assertThat(Strangers.untilClosed(clients.open("HELLO late\nT 1 1000 ABC 1.5 10\nBYE\n")))
                    .contains("ACK 1");
        }
    }

    @Test
    void strangersWithAllHttpConnectionsKeepNoVendorOut() throws Exception {
        int port = run.http(new HttpFeed.Limits(4, 1 << 20, Duration.ofMinutes(10), Duration.ofSeconds(2)), Map.of());
        try (Strangers clients = new Strangers(port)) {
            clients.open(8, "");
            assertThat(post(port, "{\"timestamp\":1000,\"symbol\":\"ABC\",\"price\":1.5,\"size\":10}\n")
                            .getInteger("accepted"))
                    .isEqualTo(1);
        }
    }

    private static JsonObject post(int port, String body) throws IOException {
        try (Client client = Client.of(port)) {
            client.send("POST /v1/ticks HTTP/1.1\r\nHost: localhost\r\nConnection: close\r\nContent-Length: "
                    + body.length() + "\r\n\r\n" + body);
            String answer = client.answers().lines().reduce("", (all, line) -> all + line);
            return new JsonObject(answer.substring(answer.indexOf('{')));
        }
    }
}
