package dev.bourse.platform.http;

import static dev.bourse.platform.http.Strangers.head;
import static org.assertj.core.api.Assertions.assertThat;

import dev.bourse.platform.config.HostPort;
import dev.bourse.platform.config.Settings;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServer;
import io.vertx.ext.web.Router;
import io.vertx.junit5.VertxExtension;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What every HTTP server checks before its routes. The one here answers with the client's address. */
@ExtendWith(VertxExtension.class)
class HttpListenerTest {
    private static HttpServer server;
    private static Strangers clients;

    @BeforeAll
    static void start(Vertx vertx) {
        Router router = Router.router(vertx);
        router.get("/search")
                .handler(context -> context.end(context.queryParams().toString()));
        router.route()
                .handler(context ->
                        context.end(ConnectionGuard.of(context).client().toString()));
        Settings settings = Settings.of(
                Map.of("http.allowed-hosts", "Bourse.example.org", "http.trusted-proxies", "127.0.0.1,10.0.0.0/8"));
        server = new HttpListener(
                        vertx, "test", HttpListener.bounded(new HostPort("127.0.0.1", 0)), HttpOptions.from(settings))
                .start(router)
                .await();
        clients = new Strangers(server.actualPort());
    }

    @AfterAll
    static void stop() {
        clients.close();
        server.close().await();
    }

    @ParameterizedTest
    @CsvSource({
        "localhost:1, 200",
        "10.42.0.7:9080, 200",
        "[fd00::7]:9080, 200",
        "bourse.EXAMPLE.org, 200",
        "evil.example, 421",
        "localhost.evil.example, 421",
        "127.0.0.1.evil.example, 421",
        "evil.bourse.example.org, 421"
    })
    void onlyAddressesLocalhostAndListedNamesAreServed(String host, int status) {
        assertThat(clients.status("GET / HTTP/1.1\r\nHost: " + host + "\r\n\r\n"))
                .isEqualTo(status);
    }

    @ParameterizedTest
    @CsvSource({"/search?q=5%25, 200", "/search?q=5%, 400", "/search?q=%zz, 400", "/search/%zz, 400"})
    void anInvalidEscapeSequenceIsAClientError(String url, int status) {
        assertThat(clients.status(head("GET " + url))).isEqualTo(status);
    }

    @Test
    void aSecondHeaderHostCannotHideBehindTheFirstOne() {
        assertThat(clients.status(head("GET /", "Host: evil.example"))).isIn(400, 421);
    }

    @Test
    void aNameWithASchemeOrAPortIsAFaultOfTheSettings() {
        Settings settings = Settings.of(Map.of("http.allowed-hosts", "https://a.example,b.example:443,[::1],*"));
        AllowedHosts.from(settings);

        assertThat(settings.faults().toString())
                .contains("https://a.example", "b.example:443")
                .doesNotContain("::1");
    }

    @ParameterizedTest
    @CsvSource({"http://localhost, 200", "https://evil.example, 403", "null, 403", "http://localhost:81, 403"})
    void onlyTheServersOwnPagesCanPostToIt(String origin, int status) {
        assertThat(clients.status(head("POST /", "Origin: " + origin, "Content-Length: 0")))
                .isEqualTo(status);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "198.51.100.1 | 203.0.113.7 | 203.0.113.7",
                "198.51.100.1, 203.0.113.7 | 10.0.0.5 | 203.0.113.7",
                "198.51.100.1 | 203.0.113.7:4711 | 203.0.113.7",
                "198.51.100.1 | [2001:db8::1]:4711 | 2001:db8:0:0:0:0:0:1",
                "198.51.100.1 | unknown | 127.0.0.1"
            })
    void theClientIsTheLastStrangerInAllLinesOfXForwardedFor(String first, String second, String client) {
        String request = head("GET /", "X-Forwarded-For: " + first, "x-forwarded-for: " + second, "Connection: close");

        assertThat(Strangers.untilClosed(clients.open(request))).endsWith("\r\n" + client);
    }
}
