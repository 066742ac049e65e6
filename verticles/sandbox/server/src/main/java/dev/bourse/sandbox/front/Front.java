package dev.bourse.sandbox.front;

import dev.bourse.dialect.BrokerRouting;
import dev.bourse.dialect.Caller;
import dev.bourse.dialect.Dialect;
import dev.bourse.dialect.Dialects;
import dev.bourse.dialect.WireFormat;
import dev.bourse.dialect.wire.VenueAnswer;
import dev.bourse.dialect.wire.VenueError;
import dev.bourse.platform.config.HostPort;
import dev.bourse.platform.config.StartFailure;
import dev.bourse.platform.http.AllowedHosts;
import dev.bourse.platform.http.ConnectionGuard;
import dev.bourse.platform.http.HttpListener;
import dev.bourse.platform.http.HttpOptions;
import dev.bourse.platform.http.Origin;
import dev.bourse.platform.http.Requests;
import dev.bourse.platform.http.Responses;
import dev.bourse.platform.http.problem.ErrorCode;
import dev.bourse.platform.http.problem.Problem;
import dev.bourse.platform.time.Clock;
import dev.bourse.sandbox.fault.FaultScript;
import dev.bourse.sandbox.fault.ProgramLog;
import dev.bourse.sandbox.fault.Transcript;
import dev.bourse.sandbox.market.SandboxClock;
import dev.bourse.web.proxy.ApiProxy;
import dev.bourse.web.proxy.Upstreams;
import io.vertx.core.Future;
import io.vertx.core.MultiMap;
import io.vertx.core.Promise;
import io.vertx.core.VerticleBase;
import io.vertx.core.http.HttpClient;
import io.vertx.core.http.HttpClientOptions;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpServerOptions;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.PoolOptions;
import io.vertx.core.http.ServerWebSocket;
import io.vertx.core.http.UpgradeRejectedException;
import io.vertx.core.http.WebSocket;
import io.vertx.core.http.WebSocketClient;
import io.vertx.core.http.WebSocketClientOptions;
import io.vertx.core.http.WebSocketConnectOptions;
import io.vertx.core.net.NetClient;
import io.vertx.core.net.NetServer;
import io.vertx.core.net.NetSocket;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.SequencedMap;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Listens on the addresses of a sandbox, and passes what arrives to the APIs of the present generation. A request
 * belongs to the trader whose key it has. Market data needs no key, so each trader also has a port of its own. Once the
 * front is deployed, any thread may call it.
 */
public final class Front extends VerticleBase {
    private static final int MAX_CONNECTIONS = ConnectionGuard.Limits.SHARE;
    private static final int HANDSHAKE_SECONDS = 1;
    private static final int MAX_BACKEND_MESSAGE_BYTES = 16 << 20;

    /** Shorter than the time after which any API closes an idle connection. */
    private static final int KEEP_ALIVE_SECONDS = 5;

    private final Options options;
    private final Consumer<Router> control;
    private final Clock clock = Clock.SYSTEM;
    private final SandboxClock venueClock;
    private final WireFormat bourse = new BourseWireFormat();
    private final List<WireFormat> formats = new ArrayList<>();
    private final Map<String, WireFormat> formatsOfHosts = new HashMap<>();
    private final ClientKeys keys = new ClientKeys();
    private final ConnectionGuard guard;
    private final Map<String, Integer> ports = new ConcurrentHashMap<>();
    private final UnsupportedCalls unsupported = new UnsupportedCalls();
    private volatile int fixPort;
    private volatile int binaryPort;
    private Promise<Attachment> attached = Promise.promise();
    private @Nullable Connectors started;

    /** A trader, with the faults that it has at the beginning of each generation. */
    public record Client(String name, long account, String key, FaultScript faults) {}

    /**
     * Where the front listens. A port of 0 is any free one.
     *
     * @param port for HTTP, and the port of the first client. The others get free ones
     */
    public record Options(String host, int port, int fixPort, int binaryPort, HttpOptions http, List<Client> clients) {}

    /** The clients that connect to the APIs. */
    private record Connectors(ApiProxy proxy, HttpClient calls, WebSocketClient sockets, NetClient tcp) {}

    /** The resources that end with a generation. */
    private final class Attachment {
        final Backends backends;
        final FaultInjector nobody;
        final Map<String, FaultInjector> byName = new LinkedHashMap<>();
        final Map<String, FaultInjector> byKey = new HashMap<>();
        final SequencedMap<String, RelayedFixSession> fixSessions = new LinkedHashMap<>();
        final Set<Future<Void>> handshakes = new HashSet<>();
        final Set<NetSocket> binaryClients = new HashSet<>();

        Attachment(Backends backends) {
            this.backends = backends;
            nobody = new FaultInjector(context, clock, venueClock, 0, backends, keys);
            for (Client client : options.clients()) {
                FaultInjector trader = new FaultInjector(context, clock, venueClock, client.account(), backends, keys);
                trader.inject(client.faults());
                byName.put(client.name(), trader);
                byKey.put(client.key(), trader);
            }
        }

        Future<Integer> port(Backend backend) {
            return Future.fromCompletionStage(backends.port(backend).toCompletionStage(), context);
        }

        /** The port, once the market is ready for the request. In a sealed network, any key is the first trader's. */
        Future<Integer> port(Backend backend, HttpServerRequest request, WireFormat format) {
            String key = format.key(request.headers());
            OptionalInt account = Stream.concat(
                            options.clients().stream()
                                    .filter(client -> client.key().equals(key)),
                            options.clients().stream()
                                    .filter(_ -> request.headers().contains(Caller.STAND_IN)))
                    .mapToInt(client -> Math.toIntExact(client.account()))
                    .findFirst();
            Future<Integer> port = backends.welcome(backend, account).compose(_ -> backends.port(backend));
            return Future.fromCompletionStage(port.toCompletionStage(), context);
        }

        FaultInjector trader(String name) {
            FaultInjector trader = byName.get(name);
            if (trader == null) {
                throw Problem.of(
                                ErrorCode.UNKNOWN_USER,
                                "trader must be one of " + String.join(", ", byName.keySet()) + ", but is '" + name
                                        + "'")
                        .field("trader");
            }
            return trader;
        }

        FaultInjector sender(HttpServerRequest request, WireFormat format, String traderOfPort) {
            String key = format.key(request.headers());
            return byKey.getOrDefault(key.isEmpty() ? format.streamKey(request.uri()) : key, trader(traderOfPort));
        }

        Future<Void> during(Future<Void> handshake) {
            handshakes.add(handshake);
            return handshake.onComplete(over -> handshakes.remove(handshake));
        }

        /** Waits for the WebSockets that are being opened, so that they are closed with the others. */
        Future<Void> close() {
            return Future.join(List.copyOf(handshakes))
                    .timeout(HANDSHAKE_SECONDS, TimeUnit.SECONDS)
                    .otherwiseEmpty()
                    .andThen(over -> closeConnections())
                    .mapEmpty();
        }

        private void closeConnections() {
            for (FaultInjector trader : byName.values()) {
                trader.abortStreams();
                trader.inject(FaultScript.NONE);
            }
            nobody.abortStreams();
            List.copyOf(binaryClients).forEach(NetSocket::close);
        }
    }

    /** @param control adds the routes that come before those of the connector, once for each HTTP port */
    public Front(Options options, SandboxClock venueClock, Consumer<Router> control) {
        this.options = options;
        this.venueClock = venueClock;
        this.control = control;
        for (Dialect dialect : Dialects.ALL) {
            formats.add(dialect.wireFormat(venueClock));
            dialect.hosts().forEach(server -> formatsOfHosts.put(server.host(), formats.getLast()));
        }
        formats.add(bourse);
        guard = new ConnectionGuard(
                ConnectionGuard.Limits.of(options.http().proxies(), MAX_CONNECTIONS, MAX_CONNECTIONS),
                clock,
                reason -> {});
    }

    /** The main HTTP port. */
    public int port() {
        return port(options.clients().getFirst().name());
    }

    /** The HTTP port on which requests without a key count as this trader's. */
    public int port(String trader) {
        return Objects.requireNonNull(ports.get(trader), trader);
    }

    public int fixPort() {
        return fixPort;
    }

    public int binaryPort() {
        return binaryPort;
    }

    /** What the APIs of all generations have lacked. */
    public List<String> unsupportedCalls() {
        return unsupported.lines().stream().map(keys::mask).toList();
    }

    /** The keys that the clients of all generations have sent. */
    public ClientKeys keys() {
        return keys;
    }

    /**
     * Also listens on a Unix socket, for the relay of a sealed network. Requests may name the hosts of the dialects
     * there, and count as the first trader's unless they have the key of another.
     *
     * @param standIn the value of {@link Caller#STAND_IN} for them
     */
    public Future<Void> listenSealed(Path socket, String standIn) {
        HttpOptions http =
                new HttpOptions(new AllowedHosts(List.of("*")), options.http().proxies());
        return onContext(() -> httpListener(0, http)
                .unixSocket(socket)
                .start(router(options.clients().getFirst().name(), Optional.of(standIn)))
                .mapEmpty());
    }

    /** Starts to serve a generation, with the clients' initial faults and empty transcripts. */
    public Future<Void> attach(Backends backends) {
        return onContext(() -> {
            release();
            Attachment next = new Attachment(backends);
            List<Future<Void>> pasts = options.clients().stream()
                    .filter(_ -> !backends.isRestored())
                    .map(client -> next.trader(client.name()).injectWithPast(client.faults()))
                    .toList();
            return Future.join(pasts).andThen(_ -> attached.complete(next)).mapEmpty();
        });
    }

    /** Closes the traders' long-lived connections. New requests wait for the next generation. */
    public Future<Void> detach() {
        return onContext(this::release);
    }

    /**
     * Gives a trader a new script, which starts counting now. Faults of the previous script that are still active end.
     * Completes when all APIs show the past that the script gives to the account.
     */
    public Future<Void> inject(String trader, FaultScript script) {
        return onContext(() ->
                attached.future().compose(present -> present.trader(trader).injectWithPast(script)));
    }

    /**
     * Lets the next {@code kill} or {@code restart} of a trader end its program, once. Without a control, such faults
     * wait.
     */
    public Future<Void> control(String trader, Optional<ProgramControl> program) {
        return onContext(() -> attached.future().compose(present -> {
            present.trader(trader).control(program);
            return Future.succeededFuture();
        }));
    }

    /** What has passed between a trader and the present generation. */
    public Future<Transcript> transcript(String trader) {
        return onContext(
                () -> attached.future().map(present -> present.trader(trader).transcript()));
    }

    /** The rows of a trader's log that have changed after a change. */
    public Future<ProgramLog.Update> programLog(String trader, long after) {
        return onContext(() -> attached.future()
                .map(present -> present.trader(trader).programLog().after(after)));
    }

    /** The transcript of a client that has ended, perhaps in the middle of a fault. */
    public Future<Transcript> finalTranscript(String trader) {
        return onContext(() ->
                attached.future().compose(present -> present.trader(trader).finalTranscript()));
    }

    private <T> Future<T> onContext(Supplier<Future<T>> action) {
        return Future.future(done -> context.runOnContext(now -> action.get().onComplete(done)));
    }

    private Future<Void> release() {
        Future<Attachment> former = attached.future();
        if (!former.isComplete()) {
            return Future.succeededFuture();
        }
        attached = Promise.promise();
        return former.compose(Attachment::close);
    }

    @Override
    public Future<?> start() {
        Connectors connectors = new Connectors(
                new ApiProxy(vertx, Upstreams.NONE, MAX_CONNECTIONS),
                vertx.createHttpClient(
                        new HttpClientOptions().setKeepAliveTimeout(KEEP_ALIVE_SECONDS),
                        new PoolOptions().setHttp1MaxSize(MAX_CONNECTIONS).setMaxWaitQueueSize(0)),
                vertx.createWebSocketClient(new WebSocketClientOptions()
                        .setMaxConnections(MAX_CONNECTIONS)
                        .setMaxFrameSize(MAX_BACKEND_MESSAGE_BYTES)
                        .setMaxMessageSize(MAX_BACKEND_MESSAGE_BYTES)),
                vertx.createNetClient());
        started = connectors;
        List<Future<?>> listening = new ArrayList<>();
        for (Client client : options.clients()) {
            listening.add(listenForHttp(client.name(), listening.isEmpty() ? options.port() : 0));
        }
        listening.add(
                listenForTcp(Backend.FIX, options.fixPort(), connectors.tcp()).onSuccess(port -> fixPort = port));
        listening.add(listenForTcp(Backend.BINARY, options.binaryPort(), connectors.tcp())
                .onSuccess(port -> binaryPort = port));
        return Future.all(listening);
    }

    @Override
    public Future<?> stop() {
        return release();
    }

    private Future<?> listenForHttp(String trader, int port) {
        return httpListener(port, options.http())
                .start(router(trader, Optional.empty()))
                .onSuccess(server -> ports.put(trader, server.actualPort()));
    }

    private Router router(String trader, Optional<String> standIn) {
        Connectors connectors = Objects.requireNonNull(started);
        Router router = Router.router(vertx);
        control.accept(router);
        router.route().handler(routing -> {
            MultiMap headers =
                    routing.request().headers().remove(Caller.STAND_IN).remove(BrokerRouting.HEADER);
            standIn.filter(_ -> !formatOf(routing).equals(bourse)).ifPresent(key -> headers.set(Caller.STAND_IN, key));
            route(routing, trader, connectors);
        });
        return router;
    }

    private HttpListener httpListener(int port, HttpOptions http) {
        // The APIs have lower limits, and reject with their own errors.
        HttpServerOptions server = HttpListener.bounded(new HostPort(options.host(), port))
                // A long step is answered after minutes. The guard bounds the number of connections.
                .setIdleTimeout(0)
                .setMaxInitialLineLength(RestRelay.MAX_BODY_BYTES)
                .setMaxWebSocketFrameSize(RestRelay.MAX_BODY_BYTES)
                .setMaxWebSocketMessageSize(RestRelay.MAX_BODY_BYTES);
        return new HttpListener(vertx, "sandbox", server, http)
                .addressSetting("port")
                .guard(guard);
    }

    private void route(RoutingContext routing, String traderOfPort, Connectors connectors) {
        WireFormat format = formatOf(routing);
        Backend backend = backendOf(format, routing.normalizedPath());
        HttpServerRequest request = routing.request().pause();
        request.headers()
                .set(
                        Caller.MACHINE,
                        traderOfPort + " at " + ConnectionGuard.of(routing).client());
        attached.future()
                .compose(present -> present.port(backend, request, format).compose(port -> {
                    if (routing.response().closed()) {
                        // The client has disconnected while it waited for this generation.
                        return Future.succeededFuture();
                    }
                    FaultInjector trader = present.sender(request, format, traderOfPort);
                    if (!present.equals(attached.future().result())) {
                        // The sandbox was reset while the API was starting.
                        route(routing, traderOfPort, connectors);
                    } else if (passesUntouched(request, backend, format)) {
                        connectors
                                .proxy()
                                .forward(routing, backend.name(), new Origin("http://" + Backends.HOST + ":" + port));
                    } else if (!request.canUpgradeToWebSocket()) {
                        Consumer<VenueAnswer> answered = answer -> {
                            unsupported.note(format, RestRelay.call(routing), answer);
                            format.issuedKey(answer).ifPresent(key -> present.byKey.put(key, trader));
                        };
                        new RestRelay(routing, format, connectors.calls(), port, answered).start(trader);
                    } else if (trader.outage().isPositive()) {
                        RestRelay.refuse(
                                request.resume().response(), format.restError(VenueError.UNAVAILABLE), trader.outage());
                    } else {
                        return present.during(upgrade(
                                routing,
                                connectors.sockets(),
                                port,
                                (client, socket) -> new SocketRelay(
                                                format,
                                                format.frames(request),
                                                client,
                                                ConnectionGuard.of(routing),
                                                socket,
                                                trader,
                                                present.byKey,
                                                unsupported)
                                        .start()));
                    }
                    return Future.succeededFuture();
                }))
                .onFailure(failure -> fail(routing, format, failure));
    }

    /** A venue's host has only the venue's API, whatever the path is. */
    private WireFormat formatOf(RoutingContext routing) {
        return Optional.ofNullable(routing.request().authority())
                .map(authority -> formatsOfHosts.get(authority.host().toLowerCase(Locale.ROOT)))
                .or(() -> formats.stream()
                        .filter(each -> each.serves(routing.normalizedPath()))
                        .findFirst())
                .orElseThrow();
    }

    private Backend backendOf(WireFormat format, String path) {
        return format.equals(bourse)
                ? Backend.ofPath(path)
                : new Backend(format.rest().api());
    }

    /** The page must show the real state while a program gets faults, and an upload is not trading. */
    private boolean passesUntouched(HttpServerRequest request, Backend backend, WireFormat format) {
        boolean ofBrowser =
                Objects.toString(request.getHeader(HttpHeaders.USER_AGENT), "").startsWith("Mozilla/")
                        && !request.headers().contains("Bourse-Key");
        return backend.equals(Backend.PAGE)
                || (format.equals(bourse) && ofBrowser)
                || WireFormat.number(request.getHeader(HttpHeaders.CONTENT_LENGTH)) > RestRelay.MAX_BODY_BYTES;
    }

    /** Connects to the API first, so that a refusal reaches the client. */
    private static Future<Void> upgrade(
            RoutingContext routing, WebSocketClient sockets, int port, BiConsumer<ServerWebSocket, WebSocket> relay) {
        Requests.checkHandshake(routing.request());
        try {
            var _ = new URI(routing.request().uri());
        } catch (URISyntaxException malformed) {
            // Vert.x's client would neither connect nor fail.
            throw Problem.of(ErrorCode.MALFORMED_REQUEST, "The URL is malformed: " + malformed.getReason());
        }
        WebSocketConnectOptions target = new WebSocketConnectOptions()
                .setHost(Backends.HOST)
                .setPort(port)
                .setURI(routing.request().uri())
                .setAllowOriginHeader(false)
                .setHeaders(RestRelay.forwardedHeaders(routing));
        return sockets.connect(target).compose(backend -> {
            if (routing.response().closed()) {
                return backend.close();
            }
            backend.pause();
            return routing.request()
                    .toWebSocket()
                    .onSuccess(client -> relay.accept(client, backend))
                    .onFailure(left -> backend.resume().close())
                    .mapEmpty();
        });
    }

    private void fail(RoutingContext routing, WireFormat format, Throwable failure) {
        if (!routing.request().isEnded()) {
            routing.request().resume();
        }
        if (failure instanceof UpgradeRejectedException refusal) {
            String body = Objects.toString(refusal.getBody(), "");
            unsupported.note(format, RestRelay.call(routing), format.answer(refusal.getStatus(), body));
            RestRelay.respond(routing.response(), refusal.getStatus(), refusal.getHeaders(), body);
        } else {
            Responses.fail(
                    routing,
                    failure instanceof Problem
                            ? failure
                            : Problem.of(
                                    ErrorCode.UNAVAILABLE,
                                    "The sandbox cannot forward the request: " + failure.getMessage()));
        }
    }

    private Future<Integer> listenForTcp(Backend backend, int port, NetClient connector) {
        return vertx.createNetServer()
                .connectHandler(client -> guard.connected(client).ifPresent(admitted -> {
                    client.pause().exceptionHandler(broken -> client.close());
                    attached.future()
                            .compose(present -> present.port(backend)
                                    .compose(behind -> connector
                                            .connect(behind, Backends.HOST)
                                            .onSuccess(socket -> join(backend, client, socket, present))))
                            .onFailure(absent -> client.close());
                }))
                .listen(port, options.host())
                .map(NetServer::actualPort)
                .recover(failure ->
                        Future.failedFuture(StartFailure.cannotListen("port", options.host(), port, failure)));
    }

    private void join(Backend backend, NetSocket client, NetSocket behind, Attachment present) {
        if (backend.equals(Backend.FIX)) {
            new FixRelay(client, behind, venueClock, present.nobody, present.byKey, present.fixSessions).start();
        } else {
            present.binaryClients.add(client);
            Future.join(client.pipeTo(behind), behind.pipeTo(client))
                    .onComplete(ended -> present.binaryClients.remove(client));
        }
    }
}
