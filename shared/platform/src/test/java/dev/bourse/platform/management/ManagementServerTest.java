package dev.bourse.platform.management;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bourse.market.instrument.Instrument;
import dev.bourse.market.instrument.InstrumentDraft;
import dev.bourse.market.instrument.InstrumentListener;
import dev.bourse.market.instrument.Universe;
import dev.bourse.platform.cluster.registry.InstrumentRegistry;
import dev.bourse.platform.config.HostPort;
import dev.bourse.platform.config.Settings;
import dev.bourse.platform.http.HttpOptions;
import dev.bourse.platform.telemetry.Health;
import dev.bourse.platform.telemetry.PrometheusTelemetry;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertx.junit5.VertxExtension;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Answers and rejects the requests of operators. */
@ExtendWith(VertxExtension.class)
class ManagementServerTest {
    private static final String TOKEN = "a token that is long enough";
    private static final String PATH = "/v1/admin/instruments";

    private Vertx vertx;
    private final PrometheusTelemetry telemetry = new PrometheusTelemetry();
    private final Registry registry = new Registry();
    private final HttpClient client = HttpClient.newHttpClient();

    @BeforeEach
    void start(Vertx vertx) {
        this.vertx = vertx;
    }

    @AfterEach
    void close() {
        client.close();
        telemetry.close();
    }

    @Test
    void readinessHasEachCheckWithItsReason() throws Exception {
        int port = listen(Optional.empty());
        telemetry.health().ready("partitions-state", () -> Health.Status.down("3 of 64 partitions held"));
        telemetry.health().live("member", () -> Health.Status.up("member of bourse"));

        HttpResponse<String> ready = send(request("GET", port, "/health/ready", "", ""));
        HttpResponse<String> live = send(request("GET", port, "/health/live", "", ""));

        assertThat(ready.statusCode()).isEqualTo(503);
        assertThat(new JsonObject(ready.body())).isEqualTo(new JsonObject("""
            {"status": "down", "checks": {"partitions-state":
              {"status": "down", "reason": "3 of 64 partitions held"}}}\
            """));
        assertThat(live.statusCode()).isEqualTo(200);
    }

    @Test
    void metricsAreInPrometheusTextFormat() throws Exception {
        int port = listen(Optional.empty());
        telemetry.counter("feed.accepted", "Ticks").add(2);

        HttpResponse<String> metrics = send(request("GET", port, "/metrics", "", ""));

        assertThat(metrics.body().lines()).contains("bourse_feed_accepted_total 2.0");
        assertThat(metrics.headers().firstValue("content-type")).contains("text/plain; version=0.0.4; charset=utf-8");
    }

    @Test
    void readinessIsAlsoAMetric() throws Exception {
        int port = listen(Optional.empty());
        telemetry.health().ready("partitions-state", () -> Health.Status.up("64 of 64 partitions held"));
        assertThat(send(request("GET", port, "/metrics", "", "")).body().lines())
                .contains("bourse_ready 1.0");

        telemetry.health().ready("data", () -> Health.Status.down("a feed has failed"));
        assertThat(send(request("GET", port, "/metrics", "", "")).body().lines())
                .contains("bourse_ready 0.0");
    }

    @Test
    void instrumentsAreAddedListedAndRemoved() throws Exception {
        int port = listen(Optional.of(TOKEN));

        HttpResponse<String> added = send(request(
                "POST", port, PATH, TOKEN, "{\"symbol\":\"NEW\",\"tickSize\":\"0.0100\",\"referencePrice\":12.5}"));
        HttpResponse<String> listed = send(request("GET", port, PATH + "?limit=1", "", ""));
        assertThat(registry.universe().instruments()).containsExactly(new Instrument(0, "NEW", 4, 0, 100, 1, 125_000));
        HttpResponse<String> removed = send(request("DELETE", port, PATH + "/NEW", TOKEN, ""));

        JsonObject expected = JsonObject.of("symbol", "NEW", "tickSize", "0.0100", "lotSize", "1");
        assertThat(added.statusCode()).isEqualTo(201);
        assertThat(new JsonObject(added.body())).isEqualTo(expected);
        assertThat(new JsonObject(listed.body()))
                .isEqualTo(new JsonObject().put("total", 1).put("instruments", new JsonArray().add(expected)));
        assertThat(removed.statusCode()).isEqualTo(204);
        assertThat(registry.universe().size()).isZero();
    }

    @Test
    void changesNeedTheToken() throws Exception {
        int port = listen(Optional.of(TOKEN));

        assertProblem(
                request("POST", port, PATH, "", "{\"symbol\":\"NEW\"}"), 401, "not-authenticated", "Authorization");
        assertProblem(
                request("DELETE", port, PATH + "/NEW", TOKEN + "x", ""), 401, "not-authenticated", "Authorization");
        assertThat(registry.universe().size()).isZero();
    }

    @Test
    void changesAreRejectedIfNoTokenIsConfigured() throws Exception {
        int port = listen(Optional.empty());

        assertProblem(request("POST", port, PATH, "anything", "{\"symbol\":\"NEW\"}"), 403, "not-allowed", "none");
        assertThat(registry.universe().size()).isZero();
    }

    @Test
    void invalidInputIsRejectedWithItsField() throws Exception {
        int port = listen(Optional.of(TOKEN));

        assertProblem(post(port, "{\"symbol\":\"no,commas\"}"), 400, "invalid-field", "symbol");
        assertProblem(post(port, "{}"), 400, "missing-field", "symbol");
        assertProblem(post(port, "{\"symbol\":\"A\",\"tickSize\":-1}"), 400, "invalid-field", "tickSize");
        assertProblem(post(port, "{\"symbol\":\"A\",\"lotSize\":1e30}"), 400, "invalid-field", "lotSize");
        assertProblem(
                post(port, "{\"symbol\":\"A\",\"referencePrice\":0.001}"), 400, "invalid-field", "referencePrice");
        assertProblem(post(port, "{\"symbol\":\"A\",\"colour\":\"red\"}"), 400, "unknown-field", "colour");
        assertProblem(post(port, "[1]"), 400, "malformed-body", "none");
        assertProblem(post(port, "{\"symbol\":"), 400, "malformed-body", "none");
        assertProblem(post(port, ""), 400, "missing-body", "none");
        assertProblem(post(port, "{\"symbol\":\"" + "A".repeat(20_000) + "\"}"), 413, "body-too-large", "none");
        assertProblem(request("DELETE", port, PATH + "/GONE", TOKEN, ""), 404, "unknown-instrument", "symbol");
        assertProblem(request("GET", port, PATH + "?limit=x", "", ""), 400, "invalid-parameter", "limit");
        assertProblem(request("GET", port, "/nothing", "", ""), 404, "unknown-path", "none");
        assertThat(registry.universe().size()).isZero();
    }

    @Test
    void aSymbolThatIsTakenIsAConflict() throws Exception {
        int port = listen(Optional.of(TOKEN));
        send(post(port, "{\"symbol\":\"A\"}"));

        assertProblem(post(port, "{\"symbol\":\"A\"}"), 409, "instrument-exists", "symbol");
    }

    private int listen(Optional<String> token) {
        ManagementOptions options =
                new ManagementOptions(new HostPort("127.0.0.1", 0), token, HttpOptions.from(Settings.of(Map.of())));
        return new ManagementServer(
                        vertx,
                        options,
                        telemetry,
                        registry,
                        () -> Future.failedFuture("no cluster"),
                        confirm -> Future.succeededFuture(JsonObject.of("id", confirm)))
                .listen()
                .await()
                .actualPort();
    }

    private void assertProblem(HttpRequest request, int status, String code, String field) throws Exception {
        HttpResponse<String> response = send(request);
        JsonObject problem = new JsonObject(response.body());
        assertThat(response.statusCode()).as(response.body()).isEqualTo(status);
        assertThat(response.headers().firstValue("content-type")).contains("application/problem+json");
        assertThat(problem.getString("code")).isEqualTo(code);
        assertThat(problem.getString("field", "none")).as(response.body()).isEqualTo(field);
        assertThat(problem.getInteger("status")).isEqualTo(status);
    }

    private HttpResponse<String> send(HttpRequest request) throws IOException, InterruptedException {
        return client.send(request, HttpResponse.BodyHandlers.ofString());
    }

    private static HttpRequest post(int port, String body) {
        return request("POST", port, PATH, TOKEN, body);
    }

    private static HttpRequest request(String method, int port, String path, String token, String body) {
        HttpRequest.Builder request = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + path))
                .header("content-type", "application/json")
                .method(method, HttpRequest.BodyPublishers.ofString(body));
        return (token.isEmpty() ? request : request.header("authorization", "Bearer " + token)).build();
    }

    /** A registry in memory with the rules of the real one. */
    private static final class Registry implements InstrumentRegistry {
        private volatile Universe universe = Universe.EMPTY;

        @Override
        public Universe universe() {
            return universe;
        }

        @Override
        public Future<Instrument> add(InstrumentDraft draft) {
            try {
                Instrument instrument = draft.withId(universe().nextId());
                universe = Universe.of(Stream.concat(universe.instruments().stream(), Stream.of(instrument))
                        .toList());
                return Future.succeededFuture(instrument);
            } catch (IllegalArgumentException taken) {
                return Future.failedFuture(taken);
            }
        }

        @Override
        public Future<List<Instrument>> addAll(Collection<InstrumentDraft> drafts) {
            return Future.failedFuture("not used in this test");
        }

        @Override
        public Future<Instrument> remove(String symbol) {
            Optional<Instrument> gone = universe().bySymbol(symbol);
            if (gone.isEmpty()) {
                return Future.failedFuture(new NoSuchElementException("symbol: '" + symbol + "' is not known"));
            }
            universe = Universe.of(universe.instruments().stream()
                    .filter(instrument -> !instrument.equals(gone.get()))
                    .toList());
            return Future.succeededFuture(gone.get());
        }

        @Override
        public void onChange(InstrumentListener listener) {
            throw new UnsupportedOperationException("not used in this test");
        }
    }
}
