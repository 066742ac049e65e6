package dev.bourse.sandbox;

import dev.bourse.gateway.GatewayServices;
import dev.bourse.gateway.backoffice.store.memory.MemoryStores;
import dev.bourse.platform.config.HostPort;
import dev.bourse.platform.config.Settings;
import dev.bourse.platform.config.StartFailure;
import dev.bourse.platform.http.HttpOptions;
import dev.bourse.platform.http.Reply;
import dev.bourse.platform.http.problem.ErrorCode;
import dev.bourse.platform.http.problem.Problem;
import dev.bourse.platform.launch.DedicatedVertx;
import dev.bourse.platform.time.Clock;
import dev.bourse.sandbox.control.ControlCalls;
import dev.bourse.sandbox.control.SandboxControl;
import dev.bourse.sandbox.fault.Fault;
import dev.bourse.sandbox.fault.FaultKind;
import dev.bourse.sandbox.fault.kinds.ClockFault;
import dev.bourse.sandbox.front.Front;
import dev.bourse.sandbox.market.MarketBlueprint;
import dev.bourse.sandbox.market.MarketInputLog;
import dev.bourse.sandbox.market.MarketPace;
import dev.bourse.sandbox.market.SandboxClock;
import dev.bourse.sandbox.market.SandboxMarket;
import dev.bourse.sandbox.scenario.SandboxTrader;
import dev.bourse.simulator.crowd.DayShape;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.ext.web.RoutingContext;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Instant;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * An exchange for tests of trading programs: the real core and the real APIs around a market whose clock is driven by
 * calls. It keeps nothing on disk, and any number of them can run in one process. Thread-safe.
 *
 * <pre>{@code
 * Sandbox sandbox = Sandbox.start(SandboxOptions.DEFAULTS.withPaused(true)).await();
 * // ... a program trades at sandbox.url() with the key of sandbox.traders().getFirst()
 * sandbox.market().step(Duration.ofMinutes(1)).await();
 * sandbox.reset().await();
 * }</pre>
 */
public final class Sandbox implements SandboxControl {

    /** A paused sandbox begins at a fixed time, so that a seed gives the same market on every day. */
    private static final Instant PAUSED_START = Instant.parse("2025-01-06T15:00:00Z");

    private static final int WORKERS = 4;
    private static final int MAX_SAVES = 16;
    private static final int CREDENTIAL_BYTES = 32;

    private final SecureRandom random = new SecureRandom();
    private final SandboxOptions options;
    private final Context context;
    private final Generation.Shared shared;
    private final MemoryStores users;
    private final String token;
    private final long firstSeed;
    private final Front front;
    private final Map<String, Generation.Saved> saves = new ConcurrentHashMap<>();
    private final AtomicBoolean stopping = new AtomicBoolean();
    private final Promise<Void> stopped = Promise.promise();
    private volatile @Nullable Generation generation;
    /** The latest save, restore or reset. They run one after another. Used on the context. */
    private Future<?> lastTurn = Future.succeededFuture();

    private Sandbox(SandboxOptions options, Context context) {
        this.options = options;
        this.context = context;
        shared = Generation.Shared.of(
                context.owner(),
                new MarketBlueprint(options.scenario(), options.counterparties(), this::credential),
                options.page());
        users = new MemoryStores(random).addOperator(OPERATOR);
        traders().forEach(each -> users.addTrader(each.name(), each.account(), each.key(), each.secret()));
        token = options.scenario().token().orElseGet(this::credential);
        firstSeed = options.seed().orElseGet(() -> random.nextInt(Integer.MAX_VALUE));
        int port = options.port();
        List<Front.Client> clients = traders().stream()
                .map(each -> new Front.Client(each.name(), each.account(), each.key(), each.faults()))
                .toList();
        ControlCalls control = new ControlCalls(context.owner(), this, token);
        front = new Front(
                new Front.Options(
                        options.host(),
                        port,
                        port == 0 ? 0 : port + 1,
                        port == 0 ? 0 : port + 2,
                        http(options.host()),
                        clients),
                shared.clock(),
                router -> {
                    router.get(ClockSocket.PATH).handler(this::followClock);
                    control.addTo(router);
                });
    }

    private void followClock(RoutingContext routing) {
        ClockSocket.accept(routing, inTurn(() -> Future.succeededFuture(present())), clock());
    }

    /** Completes when the sandbox is ready. Fails with a {@code StartFailure} if the user can fix the cause. */
    public static Future<Sandbox> start(SandboxOptions options) {
        Vertx vertx = DedicatedVertx.startWithoutFiles("sandbox", WORKERS);
        Context context = vertx.getOrCreateContext();
        Promise<Sandbox> ready = Promise.promise();
        context.executeBlocking(() -> new Sandbox(options, context))
                .compose(sandbox -> sandbox.inTurn(
                                () -> vertx.deployVerticle(sandbox.front).compose(listening -> sandbox.beginFirst()))
                        .map(sandbox))
                .onComplete(ready::complete, failure -> vertx.close().onComplete(closed -> ready.fail(failure)));
        return ready.future();
    }

    /** In a network of containers, the sandbox cannot know the name by which it is called. */
    private static HttpOptions http(String host) {
        boolean everywhere = host.equals("0.0.0.0") || host.equals("::");
        return HttpOptions.from(Settings.of(everywhere ? Map.of("http.allowed-hosts", "*") : Map.of()));
    }

    private String credential() {
        byte[] bytes = new byte[CREDENTIAL_BYTES];
        random.nextBytes(bytes);
        return HexFormat.of().formatHex(bytes);
    }

    /** The address of all HTTP and WebSocket APIs and of the page, without a slash at its end. */
    public String url() {
        return url(front.port());
    }

    @Override
    public String url(SandboxTrader trader) {
        return url(front.port(trader.name()));
    }

    private String url(int port) {
        return "http://" + new HostPort(options.host(), port).local();
    }

    /** Authenticates the calls that drive the sandbox. */
    public String token() {
        return token;
    }

    @Override
    public int fixPort() {
        return front.fixPort();
    }

    @Override
    public int binaryPort() {
        return front.binaryPort();
    }

    @Override
    public List<SandboxTrader> traders() {
        return shared.blueprint().traders();
    }

    @Override
    public Front front() {
        return front;
    }

    /**
     * The calls since the start that were refused because an API lacks something, sorted, as in {@code GET
     * /sapi/v1/margin/account (3 times)}. They have no keys and no values of the client.
     */
    public List<String> unsupportedCalls() {
        return front.unsupportedCalls();
    }

    /** The variables by which a program finds this sandbox, and trades as its first trader. */
    public Map<String, String> environment() {
        SandboxTrader trader = traders().getFirst();
        return Map.of(
                "BOURSE_URL", url(),
                "BOURSE_WS_URL", url().replaceFirst("^http", "ws"),
                "BOURSE_FIX_PORT", Integer.toString(fixPort()),
                "BOURSE_KEY", trader.key(),
                "BOURSE_SECRET", trader.secret(),
                "BOURSE_PRIVATE_KEY", trader.privateKey(),
                "BOURSE_SEED", Long.toString(market().seed()));
    }

    /** Listens for a sealed network, in which the dialects take each unknown key for the first trader's. */
    public Future<Void> listenSealed(Path socket) {
        SandboxTrader trader = traders().getFirst();
        return front.listenSealed(socket, trader.key() + ":" + trader.secret());
    }

    /** The present market. A reset or a restore ends it. */
    public SandboxMarket market() {
        return present().drivenMarket();
    }

    /** The present gateway, whose model has the instruments, orders and balances. */
    public GatewayServices gateway() {
        return present().gateway().services();
    }

    @Override
    public Future<SandboxMarket> readyMarket() {
        return inTurn(() -> Future.succeededFuture(market()));
    }

    @Override
    public Future<Map<String, BigDecimal>> profit(String trader) {
        return inTurn(() -> present().profit(trader));
    }

    @Override
    public Future<Reply> signIn(String user, HttpServerRequest request) {
        return inTurn(() -> present().gateway().signIn(user, request));
    }

    @Override
    public List<String> saves() {
        return saves.keySet().stream().sorted().toList();
    }

    @Override
    public Future<Void> save(String name) {
        return inTurn(() -> {
            if (saves.size() == MAX_SAVES && !saves.containsKey(name)) {
                throw Problem.of(
                                ErrorCode.CONFLICT,
                                "There are already " + MAX_SAVES + " saves, so the name must be one of " + saves())
                        .field("name");
            }
            return present()
                    .save()
                    .andThen((saved, failure) -> {
                        if (failure == null) {
                            saves.put(name, saved);
                        }
                    })
                    .mapEmpty();
        });
    }

    @Override
    public Future<Void> restore(String name) {
        return inTurn(() -> replace(Optional.ofNullable(saves.get(name))
                .orElseThrow(() -> Problem.of(
                                ErrorCode.INVALID_FIELD,
                                "name must be one of the saves " + saves() + ", but is '" + name + "'")
                        .field("name"))));
    }

    @Override
    public Future<Void> reset() {
        return reset(firstSeed);
    }

    @Override
    public Future<Void> reset(long seed) {
        return inTurn(() -> replace(fresh(seed)));
    }

    /**
     * Resets it with a clock that the APIs and the market share with a program, until the next reset or restore.
     *
     * @param faults the market begins shortly before the first of them that moves the clock, so that it skips little
     * @param ofBroker whether the program is a broker's client, whose market gets nights if a fault needs them
     */
    public Future<Void> resetWithSharedClock(long seed, double speed, List<Fault> faults, boolean ofBroker) {
        return inTurn(() -> {
            MarketBlueprint blueprint = blueprint(
                    ofBroker && faults.stream().anyMatch(fault -> fault.kind().closesMarket()));
            long usual = start(blueprint);
            long start = faults.stream()
                    .map(Fault::kind)
                    .flatMap(kind -> kind instanceof ClockFault moving
                            ? moving.nextJump(blueprint.calendar(), usual).stream()
                            : Stream.empty())
                    .map(jump -> jump.start(speed))
                    .findFirst()
                    .orElse(usual);
            MarketPace pace = new MarketPace(options.pace().paused(), BigDecimal.valueOf(speed));
            return replace(
                    new Generation.Saved(blueprint, MarketInputLog.fresh(seed, start), pace, users),
                    () -> clock().share(start, speed));
        });
    }

    /** The clock of the APIs. */
    public SandboxClock clock() {
        return shared.clock();
    }

    /** Why a fault that moves the clock cannot happen in this sandbox's market, empty if it can. */
    public Optional<String> timeObstacle(FaultKind kind, boolean ofBroker) {
        return kind instanceof ClockFault moving
                ? moving.timeObstacle(blueprint(ofBroker && kind.closesMarket()), market().now())
                : Optional.empty();
    }

    private MarketBlueprint blueprint(boolean withNights) {
        return withNights ? shared.blueprint().withNights() : shared.blueprint();
    }

    /** Closes all ports and ends all threads. */
    public Future<Void> stop() {
        if (!stopping.getAndSet(true)) {
            context.runOnContext(called -> lastTurn.transform(over -> front.detach())
                    .transform(detached -> present().stop())
                    .onComplete(ended -> shared.vertx().close().onComplete(stopped)));
        }
        return stopped.future();
    }

    private Generation present() {
        return Objects.requireNonNull(generation, "the sandbox has not started");
    }

    private Generation.Saved fresh(long seed) {
        MarketBlueprint blueprint = shared.blueprint();
        return new Generation.Saved(blueprint, MarketInputLog.fresh(seed, start(blueprint)), options.pace(), users);
    }

    private long start(MarketBlueprint blueprint) {
        long usual = options.pace().paused()
                ? DayShape.micros(options.scenario().bars().firstStart().orElse(PAUSED_START))
                : Clock.SYSTEM.micros();
        return options.start()
                .or(options.scenario()::start)
                .map(DayShape::micros)
                .orElseGet(() -> blueprint.whenOpen(usual));
    }

    private Future<Void> replace(Generation.Saved from) {
        return replace(from, () -> {});
    }

    private Future<Void> replace(Generation.Saved from, Runnable setClock) {
        return onContext()
                .compose(here -> front.detach())
                .compose(detached -> present().stop())
                .compose(ended -> {
                    clock().reset();
                    setClock.run();
                    return begin(from);
                });
    }

    /** A market that has started can still refuse the past that the scenario gives to a trader. */
    private Future<Void> beginFirst() {
        return begin(fresh(firstSeed))
                .recover(failure -> generation != null && failure instanceof Problem refused
                        ? present()
                                .stop()
                                .transform(_ -> Future.failedFuture(new StartFailure(
                                        "invalid faults in the scenario: " + refused.detail(), refused)))
                        : Future.failedFuture(failure));
    }

    private Future<Void> begin(Generation.Saved from) {
        return Generation.start(shared, from).compose(started -> {
            generation = started;
            return front.attach(started);
        });
    }

    /** Callbacks of this future run on the sandbox's context, so that no group is deployed as the child of another. */
    private Future<Void> onContext() {
        return Future.fromCompletionStage(CompletableFuture.<Void>completedFuture(null), context);
    }

    private <T> Future<T> inTurn(Supplier<Future<T>> step) {
        if (stopping.get()) {
            return Future.failedFuture(Problem.of(ErrorCode.UNAVAILABLE, "The sandbox has stopped"));
        }
        return Future.future(done -> context.runOnContext(called -> {
            Future<?> before = lastTurn;
            lastTurn = onContext()
                    .compose(here -> before)
                    .transform(over -> step.get())
                    .onComplete(done);
        }));
    }
}
