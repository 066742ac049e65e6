package dev.bourse.gateway;

import dev.bourse.admin.GatewayEndpoint;
import dev.bourse.admin.GatewayVerticle;
import dev.bourse.admin.access.Principal;
import dev.bourse.admin.alerts.AnalysisChecks;
import dev.bourse.exchange.output.FollowedOutputs;
import dev.bourse.gateway.backoffice.routing.AnalysisBooks;
import dev.bourse.gateway.backoffice.routing.RoutingOptions;
import dev.bourse.gateway.backoffice.store.memory.MemoryStores;
import dev.bourse.gateway.json.EventDocuments;
import dev.bourse.gateway.model.EventCursor;
import dev.bourse.gateway.port.Exchange;
import dev.bourse.gateway.port.Outputs;
import dev.bourse.platform.config.Settings;
import dev.bourse.platform.http.Contract;
import dev.bourse.platform.http.Origin;
import dev.bourse.platform.http.Reply;
import dev.bourse.platform.http.SessionSource;
import dev.bourse.platform.http.limit.Address;
import dev.bourse.platform.http.problem.ErrorCode;
import dev.bourse.platform.http.problem.Problem;
import dev.bourse.platform.management.ProcessSurvey;
import dev.bourse.platform.request.Call;
import dev.bourse.platform.request.Fields;
import dev.bourse.platform.request.Parameters;
import dev.bourse.platform.telemetry.Telemetry;
import dev.bourse.platform.time.Clock;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * The gateway of a simulated market inside another program, on that program's Vert.x and exchange. It uses no file and
 * no other server, and starts quickly enough to be replaced between two tests. Thread-safe.
 */
public final class EmbeddedGateway {
    private static final Map<String, String> SETTINGS = Map.of(
            "market.simulated", "true",
            "gateway.port", "0",
            "gateway.binary", "true",
            "gateway.binary-port", "0");

    private final GatewayVerticle verticle;
    private final Gateway gateway;
    private final GatewayServer server;
    private final Listeners.Ports ports;
    private final MemoryStores stores;

    /**
     * The exchange behind the gateway.
     *
     * @param outputs is closed with the gateway
     * @param clock the market's time of day, which may stand still or run fast
     * @param web finds the group web with the market's analysis, once an alert needs it
     */
    public record Core(
            Exchange commands,
            Outputs outputs,
            FollowedOutputs.Source readers,
            Clock clock,
            Supplier<Future<Origin>> web) {}

    /**
     * The market's time of day with the real monotonic time, so that timeouts and rate limits keep running while the
     * market is paused.
     */
    private record MarketTimeOfDay(Clock market, Clock wall) implements Clock {
        @Override
        public long nanos() {
            return market.micros() * 1_000;
        }

        @Override
        public long monotonicNanos() {
            return wall.monotonicNanos();
        }
    }

    private EmbeddedGateway(
            GatewayVerticle verticle,
            Gateway gateway,
            GatewayServer server,
            Listeners.Ports ports,
            MemoryStores stores) {
        this.verticle = verticle;
        this.gateway = gateway;
        this.server = server;
        this.ports = ports;
        this.stores = stores;
    }

    /** Options with free ports on loopback, and with further settings. */
    public static GatewayOptions options(Map<String, String> further) {
        Map<String, String> all = new HashMap<>(SETTINGS);
        all.putAll(further);
        return GatewayOptions.from(Settings.of(all), GatewayOptions.ExchangeKind.IN_PROCESS);
    }

    /**
     * Completes when the gateway listens, and has all outputs so far.
     *
     * @param initial is not modified, because the gateway works on a copy
     * @param wall the time of clients
     */
    public static Future<EmbeddedGateway> deploy(
            Vertx vertx,
            GatewayOptions options,
            Contract contract,
            MemoryStores initial,
            Core core,
            Clock wall,
            Telemetry telemetry) {
        MemoryStores stores = initial.copy();

        Future<EmbeddedGateway> deployed = GatewayVerticle.deploy(vertx, verticle -> {
            ExchangeAccess access = ExchangeAccess.inProcess(
                    verticle, core.commands(), core.outputs(), core.readers(), new MarketTimeOfDay(core.clock(), wall));
            Gateway gateway = new Gateway(verticle.context(), options, stores, access, wall, telemetry);
            verticle.onStop(gateway::stop);
            gateway.follow();
            GatewayServer server =
                    new GatewayServer(gateway, contract, remoteServices(verticle.context(), options, core));
            return start(gateway, server).map(ports -> new EmbeddedGateway(verticle, gateway, server, ports, stores));
        });
        return deployed.compose(embedded -> embedded.services()
                .call(embedded.services().exchange()::caughtUp)
                .onFailure(behind -> embedded.undeploy())
                .map(embedded));
    }

    /** There is no Redis, and there are no other processes. */
    private static GatewayServer.RemoteServices remoteServices(Context context, GatewayOptions options, Core core) {
        Vertx vertx = context.owner();
        RoutingOptions routing = options.routing();
        return new GatewayServer.RemoteServices(
                AnalysisChecks.ofWeb(vertx, context, core.web()),
                routing.web()
                        .map(web -> AnalysisBooks.ofWeb(vertx, web, routing.timeout()))
                        .orElse(AnalysisBooks.NONE),
                new ProcessSurvey(vertx, Optional.empty(), Optional.empty()),
                Optional.empty());
    }

    private static Future<Listeners.Ports> start(Gateway gateway, GatewayServer server) {
        return gateway.users()
                .follow(server::closeUnauthenticated)
                .compose(loaded -> {
                    gateway.exchange().begin(gateway.options().admin().market());
                    return gateway.exchange().declared();
                })
                .compose(declared -> server.start());
    }

    /** The parts for further protocols. */
    public GatewayServices services() {
        return server.services();
    }

    /** The port for REST and WebSocket. */
    public int port() {
        return ports.http();
    }

    /** The port of the binary protocol. */
    public int binaryPort() {
        return ports.binary();
    }

    /** The address for other groups in this process. */
    public GatewayEndpoint endpoint() {
        return GatewayEndpoint.of(gateway.options().admin(), port());
    }

    /** The sessions that ended after the one with the given number. */
    public Future<SessionSource.LocalStatement> ended(long after) {
        return services().call(() -> Future.succeededFuture(gateway.users().ended(after)));
    }

    /** Completes when queries show this output. */
    public Future<Void> reached(long output) {
        return services().call(() -> services().exchange().reached(output));
    }

    /** The stores as they are now, from which a later gateway can start. */
    public Future<MemoryStores> copyStores() {
        return services().call(() -> Future.succeededFuture(stores.copy()));
    }

    /** Begins a session without a password, and returns its tokens. The caller must have authenticated the user. */
    public Future<JsonObject> signIn(String user) {
        return services().call(() -> Future.succeededFuture(gateway.users().beginSession(user)));
    }

    /** As {@link #signIn(String)}, with the answer that a login would give to the request. A page gets its cookie. */
    public Future<Reply> signIn(String user, HttpServerRequest request) {
        return signIn(user).map(tokens -> server.authentication().welcome(request, tokens));
    }

    /** The caller of a request without a body. Fails unless its token or signature allows reading account events. */
    public Future<Principal> authenticate(HttpServerRequest request, Address from, long nowMillis) {
        return services().call(() -> {
            Principal caller = server.authentication()
                    .principal(request.headers(), request.method().name(), request.uri(), new byte[0], from, nowMillis);
            caller.authorize(Call.EVENTS);
            return Future.succeededFuture(caller);
        });
    }

    /** The stored order and balance events of a caller's account after a sequence, as the WebSocket sends them. */
    public Future<JsonArray> events(Principal caller, long after, long nowMillis) {
        return services().call(() -> {
            if (!server.authentication().isValid(caller, nowMillis)) {
                throw Problem.of(ErrorCode.NOT_AUTHENTICATED, "The session or API key is no longer valid");
            }
            EventCursor cursor =
                    new EventCursor(services().accounts().read(caller, new Parameters(Fields.ABSENT)), after, true);
            JsonArray events = new JsonArray();
            while (cursor.hasNext()) {
                events.add(EventDocuments.of(cursor.next()).json());
            }
            return Future.succeededFuture(events);
        });
    }

    /** Closes all ports and connections, and ends all timers. */
    public Future<Void> undeploy() {
        return services().context().owner().undeploy(verticle.deploymentID());
    }
}
