package dev.bourse.cli.report;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import dev.bourse.platform.launch.CommandLines;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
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
    private final StringWriter out = new StringWriter();
    private final StringWriter err = new StringWriter();
    private HttpServer server;

    @BeforeEach
    void start() throws IOException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", exchange -> {
            calls.add(exchange.getRequestMethod() + " " + exchange.getRequestURI() + " "
                    + exchange.getRequestHeaders().getFirst("Authorization"));
            if (new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8).contains("guarded")
                    && !"287082".equals(exchange.getRequestHeaders().getFirst("Bourse-Code"))) {
                exchange.sendResponseHeaders(403, 0);
                exchange.getResponseBody().write("{\"code\":\"code-required\"}".getBytes(StandardCharsets.UTF_8));
                exchange.close();
                return;
            }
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
        return CommandLines.of(new ReportCommand(environment))
                .setOut(new PrintWriter(out, true))
                .setErr(new PrintWriter(err, true))
                .execute(all.toArray(String[]::new));
    }

    @Test
    @DisplayName("logs in, prints the report as CSV, and logs out")
    void printsReport() {
        assertThat(run(Map.of("BOURSE_PASSWORD", "secret"), "trades", "--symbol=A B"))
                .isZero();
        assertThat(out.toString()).isEqualTo("time,price\r\n");
        assertThat(calls).hasSize(3);
        assertThat(calls.getFirst()).isEqualTo("POST /v1/session null");
        assertThat(calls.get(1))
                .startsWith("GET /v1/reports/trades?")
                .contains("symbol=A+B", "format=csv")
                .endsWith("Bearer abc");
        assertThat(calls.getLast()).isEqualTo("DELETE /v1/session Bearer abc");
    }

    @Test
    @DisplayName("sends the code of a second factor if the server asks for it")
    void sendsCode() {
        assertThat(run(Map.of("BOURSE_PASSWORD", "guarded", "BOURSE_CODE", "287082"), "trades"))
                .isZero();
        assertThat(calls).hasSize(4);
    }

    @Test
    @DisplayName("uses a given token, and prints why a report is not available")
    void printsFault() {
        assertThat(run(Map.of("BOURSE_TOKEN", "mine"), "trades", "--symbol=NONE"))
                .isEqualTo(1);
        assertThat(err.toString()).isEqualTo("bourse: There is no instrument 'NONE'\n");
        assertThat(calls).hasSize(1);
    }

    @Test
    @DisplayName("names the reports if there is none with the name, and rejects words that are no option")
    void badArguments() {
        assertThat(run(Map.of(), "trade")).isEqualTo(1);
        assertThat(run(Map.of(), "trades", "AERO01")).isEqualTo(1);
        assertThat(err.toString()).isEqualTo("""
            bourse: NAME must be one of trades, orders, tax, journal, settlement, customers, \
            execution, compliance, reconciliation, but is 'trade'
            bourse: unexpected argument 'AERO01', see './report --help'
            """);
        assertThat(calls).isEmpty();
    }
}
