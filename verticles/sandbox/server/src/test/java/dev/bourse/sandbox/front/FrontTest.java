package dev.bourse.sandbox.front;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.bourse.dialect.wire.VenueAnswer;
import dev.bourse.platform.config.Settings;
import dev.bourse.platform.http.ClosingServer;
import dev.bourse.platform.http.HttpOptions;
import dev.bourse.platform.time.Clock;
import dev.bourse.sandbox.fault.Fault;
import dev.bourse.sandbox.fault.FaultScript;
import dev.bourse.sandbox.fault.FaultTrait;
import dev.bourse.sandbox.fault.FaultTrigger;
import dev.bourse.sandbox.fault.ProgramProfile;
import dev.bourse.sandbox.market.SandboxClock;
import dev.bourse.sandbox.market.SandboxMarket;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpClient;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.RequestOptions;
import io.vertx.core.http.UpgradeRejectedException;
import io.vertx.core.http.WebSocket;
import io.vertx.core.http.WebSocketClient;
import io.vertx.core.net.NetClient;
import io.vertx.core.net.NetServer;
import io.vertx.core.net.NetSocket;
import java.math.BigDecimal;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The front before backends that only say who they are and what they got. */
class FrontTest {
    private static Vertx vertx;
    private static Front front;
    private static HttpClient http;
    private static WebSocketClient sockets;
    private static NetClient tcp;
    private static final Backend BINANCE = new Backend("binance");
    private static final Map<Backend, Future<Integer>> BACKENDS = new HashMap<>();

    private record Stubs(Function<Backend, @Nullable Future<Integer>> ports) implements Backends {
        @Override
        public Future<Integer> port(Backend backend) {
            return Objects.requireNonNull(ports.apply(backend));
        }

        @Override
        public SandboxMarket market() {
            throw new AssertionError("no fault here needs a market");
        }
    }

    @BeforeAll
    static void start() throws TimeoutException {
        vertx = Vertx.vertx();
        http = vertx.createHttpClient();
        sockets = vertx.createWebSocketClient();
        tcp = vertx.createNetClient();
        for (Backend backend : List.of(BINANCE, Backend.GATEWAY, Backend.MARKETDATA, Backend.PAGE)) {
            BACKENDS.put(
                    backend,
                    vertx.createHttpServer()
                            .requestHandler(request -> echo(backend.name(), request))
                            .listen(0, Backends.HOST)
                            .map(server -> server.actualPort()));
        }
        BACKENDS.put(
                Backend.BINARY,
                vertx.createNetServer()
                        .connectHandler(socket -> socket.pipeTo(socket))
                        .listen(0, Backends.HOST)
                        .map(NetServer::actualPort));
        List<Front.Client> traders = List.of(
                new Front.Client("alice", 1, "a", FaultScript.NONE), new Front.Client("bob", 2, "b", FaultScript.NONE));
        front = new Front(
                new Front.Options(Backends.HOST, 0, 0, 0, HttpOptions.from(Settings.of(Map.of())), traders),
                new SandboxClock(Clock.SYSTEM),
                router -> router.get("/v1/sandbox").handler(context -> context.end("control")));
        await(vertx.deployVerticle(front));
    }

    private static void echo(String backend, HttpServerRequest request) {
        if (request.path().endsWith("refused")) {
            request.response().setStatusCode(400).end("no such stream");
        } else if (request.canUpgradeToWebSocket()) {
            request.toWebSocket()
                    .onSuccess(socket -> socket.textMessageHandler(text -> {
                        socket.writeTextMessage(backend + " " + text);
                        socket.close((short) 4002, "expired");
                    }));
        } else {
            request.body()
                    .onSuccess(body -> request.response().end(backend + " " + request.uri() + " " + body.length()));
        }
    }

    @BeforeEach
    void attach() throws TimeoutException {
        await(front.attach(new Stubs(BACKENDS::get)));
    }

    @AfterAll
    static void stop() throws TimeoutException {
        await(vertx.close());
    }

    @ParameterizedTest
    @CsvSource({
        "/api/v3/order?a=%zz,binance,5",
        "/sapi/v1/x,binance,0",
        "/v1/order,gateway,5",
        "/v1/account/documents/1,gateway,99000",
        "/v1/marketdata/trades,marketdata,0",
        "/v1/analysis/news,page,5",
        "/apis,page,0",
        "/,page,0"
    })
    void thePathChoosesTheBackend(String uri, String backend, int bytes) throws TimeoutException {
        assertThat(await(send(to("alice", uri).setMethod(HttpMethod.POST), "x".repeat(bytes))))
                .isEqualTo("200 " + backend + " " + uri + " " + bytes);
    }

    @ParameterizedTest
    @CsvSource({"/ws/btcusdt@trade,binance", "/v1/stream,gateway", "/eventbus/websocket,page"})
    void aWebSocketPassesWithItsCloseCode(String uri, String backend) throws TimeoutException {
        WebSocket socket = await(sockets.connect(front.port(), Backends.HOST, uri));
        List<String> messages = new CopyOnWriteArrayList<>();
        await(Future.<Void>future(closed -> socket.textMessageHandler(messages::add)
                .closeHandler(closed::complete)
                .writeTextMessage("{no json")));

        assertThat(messages).containsExactly(backend + " {no json");
        assertThat(socket.closeStatusCode()).isEqualTo((short) 4002);
    }

    @Test
    void onlyAReadIsRepeatedIfABackendClosesTheConnection() throws TimeoutException {
        try (ClosingServer read = new ClosingServer(vertx, "{}");
                ClosingServer written = new ClosingServer(vertx, "{}")) {
            await(front.attach(
                    new Stubs(backend -> Future.succeededFuture((backend.equals(BINANCE) ? read : written).port()))));

            assertThat(await(send(to("bob", "/api/v3/depth"), ""))).isEqualTo("200 {}");
            assertThatThrownBy(() -> await(send(to("bob", "/v1/order").setMethod(HttpMethod.POST), "{}")));
            assertThat(written.received()).containsExactly("POST /v1/order");
        }
    }

    @Test
    void aNewFaultNeedsOnlyItsOwnClass() throws TimeoutException {
        class Garbage extends InjectedFault {
            Garbage() {
                super(fault("garbage")
                        .on(FaultTrigger.REQUEST)
                        .phrase(fault -> fault.subject() + " got garbage")
                        .remedy(_ -> "It retries."));
            }

            @Override
            protected boolean respond(Fault fault, CallInFlight call, VenueAnswer answer) {
                call.fire(fault);
                call.deliver(answer, "garbage");
                return true;
            }
        }
        Fault fault = new Garbage()
                .at(FaultTrigger.REQUEST, 1, new ProgramProfile("", BigDecimal.ONE, false, false, false, false));
        await(front.inject("bob", new FaultScript(List.of(fault))));

        assertThat(await(send(to("bob", "/api/v3/depth"), ""))).isEqualTo("200 garbage");
        assertThat(await(send(to("bob", "/api/v3/depth"), ""))).startsWith("200 binance");
        assertThat(await(front.transcript("bob")).fired())
                .extracting(fired -> fired.fault().phrase())
                .containsExactly("your request got garbage");
        assertThat(FaultTrait.values()).noneMatch(fault.kind()::is);
    }

    @Test
    void aBackendCanRefuseAWebSocket() {
        assertThatThrownBy(() -> await(sockets.connect(front.port(), Backends.HOST, "/ws/refused")))
                .isInstanceOfSatisfying(
                        UpgradeRejectedException.class,
                        refusal -> assertThat(refusal.getStatus() + " " + refusal.getBody())
                                .isEqualTo("400 no such stream"));
    }

    @Test
    void foreignPagesAndHostNamesAreRefused() throws TimeoutException {
        assertThat(await(send(to("bob", "/api/v3/ping").putHeader("Origin", "http://example.org"), "")))
                .startsWith("403");
        assertThat(await(send(to("bob", "/api/v3/ping").putHeader("Host", "example.org"), "")))
                .startsWith("421");
    }

    @Test
    void betweenGenerationsConnectionsEndAndRequestsWait() throws TimeoutException {
        WebSocket stream = await(sockets.connect(front.port(), Backends.HOST, "/ws"));
        NetSocket binary = await(tcp.connect(front.binaryPort(), Backends.HOST));
        await(Future.<Buffer>future(echoed -> binary.handler(echoed::complete).write("x")));
        Future<?> closed = Future.all(
                Future.<Void>future(end -> stream.closeHandler(end::complete)),
                Future.<Void>future(end -> binary.closeHandler(end::complete)));

        await(front.detach());
        await(closed);
        Future<String> waiting = send(to("alice", "/v1/time"), "");
        assertThat(await(send(to("alice", "/v1/sandbox"), ""))).isEqualTo("200 control");
        await(front.attach(new Stubs(backend -> BACKENDS.get(Backend.PAGE))));

        assertThat(await(waiting)).startsWith("200 page");
    }

    @Test
    void aFaultFollowsTheKeyThenThePortAndSparesThePage() throws TimeoutException {
        await(front.inject(
                "alice", FaultScript.read(List.of(Map.of("fault", "maintenance", "on", "request", "duration", "1h")))));

        assertThat(await(send(to("alice", "/api/v3/depth"), ""))).startsWith("503");
        assertThat(await(send(to("bob", "/v1/account").putHeader("Bourse-Key", "a"), "")))
                .startsWith("503");
        assertThat(await(send(to("bob", "/api/v3/depth"), ""))).startsWith("200");
        assertThat(await(send(to("alice", "/api/v3/account").putHeader("X-MBX-APIKEY", "b"), "")))
                .startsWith("200");
        assertThat(await(send(to("alice", "/v1/account").putHeader("User-Agent", "Mozilla/5.0"), "")))
                .startsWith("200");
        assertThatThrownBy(() -> await(sockets.connect(front.port(), Backends.HOST, "/ws")))
                .hasMessageContaining("503");
    }

    @Test
    void theTranscriptHasNoCredentials() throws TimeoutException {
        await(send(to("alice", "/v1/session?secret").setMethod(HttpMethod.POST), "{\"password\":\"secret\"}"));

        assertThat(await(front.transcript("alice")).toString())
                .contains("POST /v1/session")
                .doesNotContain("secret");
    }

    private static RequestOptions to(String trader, String uri) {
        return new RequestOptions()
                .setHost(Backends.HOST)
                .setPort(front.port(trader))
                .setURI(uri);
    }

    private static Future<String> send(RequestOptions options, String body) {
        return http.request(options).compose(request -> {
            Future<String> answer = request.response()
                    .compose(response -> response.body().map(text -> response.statusCode() + " " + text));
            request.end(body);
            return answer;
        });
    }

    private static <T> T await(Future<T> future) throws TimeoutException {
        return future.await(1, TimeUnit.MINUTES);
    }
}
