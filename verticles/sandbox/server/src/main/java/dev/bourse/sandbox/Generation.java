package dev.bourse.sandbox;

import dev.bourse.admin.rest.GatewayApi;
import dev.bourse.dialect.Dialect;
import dev.bourse.dialect.DialectServer;
import dev.bourse.dialect.Dialects;
import dev.bourse.dialect.VenueFacts;
import dev.bourse.dialect.market.MarketNews;
import dev.bourse.fix.FixGroup;
import dev.bourse.gateway.EmbeddedGateway;
import dev.bourse.gateway.GatewayOptions;
import dev.bourse.gateway.GatewayServices;
import dev.bourse.gateway.backoffice.store.memory.MemoryStores;
import dev.bourse.gateway.call.ExchangeService;
import dev.bourse.marketdata.EmbeddedMarketData;
import dev.bourse.marketdata.rest.MarketDataApi;
import dev.bourse.platform.config.Settings;
import dev.bourse.platform.http.Contract;
import dev.bourse.platform.http.Origin;
import dev.bourse.platform.http.problem.ErrorCode;
import dev.bourse.platform.http.problem.Problem;
import dev.bourse.platform.telemetry.PrometheusTelemetry;
import dev.bourse.platform.time.Clock;
import dev.bourse.sandbox.front.Backend;
import dev.bourse.sandbox.front.Backends;
import dev.bourse.sandbox.market.MarketBlueprint;
import dev.bourse.sandbox.market.MarketInputLog;
import dev.bourse.sandbox.market.MarketPace;
import dev.bourse.sandbox.market.SandboxClock;
import dev.bourse.sandbox.market.SandboxMarket;
import dev.bourse.sandbox.page.SandboxPage;
import dev.bourse.sandbox.profit.ProgramProfit;
import dev.bourse.sandbox.scenario.SandboxTrader;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.math.BigDecimal;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.IntPredicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** A market and the groups that serve it, on free ports of loopback. A reset or a restore replaces all of it. */
final class Generation implements Backends {

    /** Passwords are stored nowhere and protect only play money, and a suite of tests signs in many times a minute. */
    private static final Map<String, String> GATEWAY_SETTINGS = Map.of(
            "gateway.kept-orders", "50000",
            "gateway.kept-events", "200000",
            "gateway.attempts-per-minute", "100000",
            "gateway.password-memory", "64",
            "gateway.password-passes", "1");

    private final Shared shared;
    private final SandboxMarket market;
    private final boolean restored;
    private final PrometheusTelemetry telemetry = new PrometheusTelemetry();
    private final Deque<Supplier<Future<Void>>> stops = new ArrayDeque<>();
    private final Map<Backend, Future<Integer>> demanded = new HashMap<>();
    private final Map<Backend, Integer> ports = new ConcurrentHashMap<>();
    private final Map<String, ProgramProfit> profits = new ConcurrentHashMap<>();
    private final Map<Backend, Dialect.Brokerage> brokerages = new ConcurrentHashMap<>();
    private final Set<OptionalInt> welcomed = ConcurrentHashMap.newKeySet();
    private boolean stopping;
    private @Nullable EmbeddedGateway gateway;
    private @Nullable DialectServer dialects;
    private @Nullable EmbeddedMarketData marketData;

    /** The resources that all generations of a sandbox share, because they are slow to create. */
    record Shared(
            Vertx vertx,
            MarketBlueprint blueprint,
            SandboxClock clock,
            boolean page,
            GatewayOptions gateway,
            Contract gatewayContract,
            Settings marketData,
            Contract marketDataContract) {

        /** Blocks. */
        static Shared of(Vertx vertx, MarketBlueprint blueprint, boolean page) {
            return new Shared(
                    vertx,
                    blueprint,
                    new SandboxClock(Clock.SYSTEM),
                    page,
                    EmbeddedGateway.options(GATEWAY_SETTINGS),
                    Contract.of(Contract.readAll(), GatewayApi.GROUP),
                    Settings.of(Map.of(
                            "marketdata.port", "0", "marketdata.open-depth", "true", "marketdata.interval", "20ms")),
                    Contract.of(Contract.readAll(), MarketDataApi.GROUP));
        }

        Shared with(MarketBlueprint other) {
            return new Shared(vertx, other, clock, page, gateway, gatewayContract, marketData, marketDataContract);
        }
    }

    /** The saved state from which a generation starts. */
    record Saved(MarketBlueprint blueprint, MarketInputLog inputLog, MarketPace pace, MemoryStores stores) {}

    private Generation(Shared shared, MarketInputLog inputLog) {
        this.shared = shared;
        market = new SandboxMarket(shared.blueprint(), inputLog, Clock.SYSTEM);
        restored = !inputLog.inputs().isEmpty();
        if (shared.clock().isShared()) {
            market.follow(shared.clock());
        }
    }

    /** Completes when all APIs show the market at the end of its input log. Call it on the sandbox's context. */
    static Future<Generation> start(Shared shared, Saved from) {
        return shared.vertx()
                .executeBlocking(() -> new Generation(shared.with(from.blueprint()), from.inputLog()))
                .compose(generation -> generation.deploy(from).map(generation).onFailure(failure -> generation.stop()));
    }

    private Future<Void> deploy(Saved from) {
        Vertx vertx = shared.vertx();
        EmbeddedGateway.Core core = new EmbeddedGateway.Core(
                market,
                market.outputs(),
                market,
                () -> market.now() * 1_000,
                () -> port(Backend.PAGE).map(port -> Origin.parse("http://127.0.0.1:" + port)));
        return EmbeddedGateway.deploy(
                        vertx,
                        shared.gateway(),
                        shared.gatewayContract(),
                        from.stores(),
                        core,
                        shared.clock(),
                        telemetry)
                .compose(deployed -> {
                    gateway = deployed;
                    stops.push(deployed::undeploy);
                    ports.put(Backend.GATEWAY, deployed.port());
                    ports.put(Backend.BINARY, deployed.binaryPort());
                    marketData = new EmbeddedMarketData(
                            shared.marketData(),
                            shared.marketDataContract(),
                            market,
                            market.limits(),
                            deployed::ended,
                            shared.clock(),
                            telemetry);
                    return vertx.deployVerticle(marketData).onSuccess(id -> stops.push(() -> vertx.undeploy(id)));
                })
                .compose(deployed -> {
                    ports.put(Backend.MARKETDATA, marketData().port());
                    return openDialects();
                })
                .compose(deployed -> gateway().services().call(this::followProfits))
                .compose(following -> market.begin(from.pace(), marketData()::publish));
    }

    /** Begins before the input log is replayed, so that a restore brings the profits back too. */
    private Future<Void> followProfits() {
        ExchangeService exchange = gateway().services().exchange();
        for (SandboxTrader trader : shared.blueprint().traders()) {
            ProgramProfit profit = new ProgramProfit(trader.account());
            profits.put(trader.name(), profit);
            exchange.listen(account -> {
                if (account == trader.account()) {
                    profit.follow(exchange.model());
                }
            });
        }
        return Future.succeededFuture();
    }

    Future<Map<String, BigDecimal>> profit(String trader) {
        GatewayServices services = gateway().services();
        ProgramProfit profit = Objects.requireNonNull(profits.get(trader), trader);
        return services.call(() ->
                Future.succeededFuture(profit.byCurrency(services.exchange().model())));
    }

    /** A dialect does not wait for a first client, because its candles need all outputs. */
    private Future<?> openDialects() {
        Map<String, Dialect.Api> apis = new TreeMap<>();
        for (Dialect dialect : Dialects.ALL) {
            apis.put(dialect.name(), dialect.sandboxApi(shared.blueprint().dialectRules()));
            dialect.brokerage().ifPresent(brokerage -> brokerages.put(new Backend(dialect.name()), brokerage));
        }
        DialectServer server = DialectServer.start(
                apis,
                gateway().services(),
                shared.clock(),
                new VenueFacts(
                        shared.blueprint().calendar(),
                        market.limits().past(),
                        shared.blueprint().filters()),
                telemetry);
        dialects = server;
        stops.push(server::stop);
        AtomicLong stories = new AtomicLong();
        Future<Void> news = market.onNews(headline -> server.news()
                .add(new MarketNews.Story(
                        stories.incrementAndGet(),
                        headline.time(),
                        "simulation",
                        headline.symbols(),
                        headline.text(),
                        "",
                        "")));
        return news.compose(_ -> server.onDemand(market))
                .compose(_ -> Future.all(apis.keySet().stream()
                        .map(name -> server.port(name).map(port -> ports.put(new Backend(name), port)))
                        .toList()));
    }

    SandboxMarket drivenMarket() {
        return market;
    }

    EmbeddedGateway gateway() {
        return Objects.requireNonNull(gateway);
    }

    EmbeddedMarketData marketData() {
        return Objects.requireNonNull(marketData);
    }

    /** The present state, from which another generation can start. */
    Future<Saved> save() {
        return flushRouting(_ -> true)
                .compose(_ -> market.save())
                .compose(inputLog -> gateway()
                        .copyStores()
                        .map(stores -> new Saved(shared.blueprint(), inputLog, market.pace(), stores)));
    }

    @Override
    public Future<Integer> port(Backend backend) {
        if (backend.equals(Backend.FIX)) {
            return onDemand(backend, this::startFix);
        }
        if (backend.equals(Backend.PAGE)) {
            return shared.page()
                    ? onDemand(backend, this::startPage)
                    : Future.failedFuture(Problem.of(ErrorCode.UNKNOWN_PATH));
        }
        return Future.succeededFuture(Objects.requireNonNull(ports.get(backend)));
    }

    @Override
    public Future<Void> welcome(Backend backend, OptionalInt account) {
        Dialect.Brokerage brokerage = brokerages.get(backend);
        return brokerage == null || welcomed.contains(account)
                ? Future.succeededFuture()
                : market.welcome(brokerage, account).onSuccess(_ -> welcomed.add(account));
    }

    @Override
    public Future<Void> flushRouting(IntPredicate accounts) {
        return Objects.requireNonNull(dialects).flushRouting(accounts);
    }

    @Override
    public SandboxMarket market() {
        return market;
    }

    @Override
    public boolean isRestored() {
        return restored;
    }

    /** Starts an API when its first client arrives, so that an unused API costs neither time nor memory. */
    private synchronized Future<Integer> onDemand(Backend backend, Supplier<Future<Integer>> start) {
        return stopping
                ? Future.failedFuture(Problem.of(ErrorCode.UNAVAILABLE, "The sandbox was reset, restored or stopped"))
                : demanded.computeIfAbsent(backend, _ -> start.get());
    }

    private Future<Integer> startFix() {
        FixGroup fix = new FixGroup(gateway().services());
        Settings settings = Settings.of(
                Map.of("fix.port", "0", "calendar", shared.blueprint().calendarSetting()));
        Future<Integer> port = fix.deploy(shared.clock(), telemetry, settings).map(_ -> fix.port());
        stops.push(() -> port.transform(_ -> fix.stop().mapEmpty()));
        return port;
    }

    private Future<Integer> startPage() {
        SandboxPage page = new SandboxPage(market, gateway(), marketData(), shared.clock());
        Future<Integer> port = page.start(Map.of("calendar", shared.blueprint().calendarSetting()));
        stops.push(() -> port.transform(_ -> page.stop()));
        return port;
    }

    /** Stops the groups in the reverse order of their start, even if one fails. */
    synchronized Future<Void> stop() {
        stopping = true;
        Supplier<Future<Void>> step = stops.poll();
        if (step == null) {
            market.close();
            telemetry.close();
            return Future.succeededFuture();
        }
        return step.get().transform(stopped -> stop());
    }
}
