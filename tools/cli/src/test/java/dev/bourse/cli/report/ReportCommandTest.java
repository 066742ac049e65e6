package dev.bourse.cli.report;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("./bourse report")
class ReportCommandTest {
    private final List<String> calls = new ArrayList<>();
    private final ByteArrayOutputStream out = new ByteArrayOutputStream();
    private final ByteArrayOutputStream err = new ByteArrayOutputStream();
    private HttpServer server;

    @BeforeEach
    void start() throws IOException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", exchange -> {
            calls.add(exchange.getRequestMethod() + " " + exchange.getRequestURI() + " "
                    + exchange.getRequestHeaders().getFirst("Authorization"));
            boolean known = !exchange.getRequestURI().toString().contains("NONE");
            String answer = exchange.getRequestMethod().equals("POST")
                    ? "{\"accessToken\":\"abc\"}"
                    : known ? "time,price\r\n" : "{\"detail\":\"There is no instrument 'NONE'\"}";
            exchange.sendResponseHeaders(known ? 200 : 404, 0);
            exchange.getResponseBody().write(answer.getBytes(StandardCharsets.UTF_8));
            exchange.close();
        });
        server.start();
    }

    @AfterEach
    void stop() {
        server.stop(0);
    }

    private int run(Map<String, String> environment, String... arguments) {
        List<String> all = new ArrayList<>(List.of(arguments));
        all.add("--url=http://127.0.0.1:" + server.getAddress().getPort());
        return ReportCommand.run(all, environment, new PrintStream(out, true), new PrintStream(err, true));
    }

    @Test
    @DisplayName("logs in, prints the report as CSV, and logs out")
    void printsReport() {
        assertThat(run(Map.of("BOURSE_PASSWORD", "secret"), "trades", "--symbol=A B"))
                .isZero();
        assertThat(out.toString(StandardCharsets.UTF_8)).isEqualTo("time,price\r\n");
        assertThat(calls).hasSize(3);
        assertThat(calls.getFirst()).isEqualTo("POST /v1/session null");
        assertThat(calls.get(1))
                .startsWith("GET /v1/reports/trades?")
                .contains("symbol=A+B", "format=csv")
                .endsWith("Bearer abc");
        assertThat(calls.getLast()).isEqualTo("DELETE /v1/session Bearer abc");
    }

    @Test
    @DisplayName("uses a given token, and prints why a report is not available")
    void printsFault() {
        assertThat(run(Map.of("BOURSE_TOKEN", "mine"), "trades", "--symbol=NONE"))
                .isEqualTo(1);
        assertThat(err.toString(StandardCharsets.UTF_8)).isEqualTo("bourse: There is no instrument 'NONE'\n");
        assertThat(calls).hasSize(1);
    }

    @Test
    @DisplayName("names the reports if there is none with the name, and rejects words that are no option")
    void badArguments() {
        assertThat(run(Map.of(), "trade")).isEqualTo(1);
        assertThat(run(Map.of(), "trades", "AERO01")).isEqualTo(1);
        assertThat(err.toString(StandardCharsets.UTF_8)).isEqualTo("""
            bourse: 'trade' is not a report, there are: trades, orders, tax, settlement, customers, execution, \
            compliance, reconciliation
            bourse: 'AERO01' is no option, options are --KEY=VALUE
            """);
        assertThat(calls).isEmpty();
    }
}
