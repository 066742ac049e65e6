package dev.bourse.gateway;

import dev.bourse.exchange.account.FeeSchedule;
import dev.bourse.exchange.protocol.Kyc;
import dev.bourse.exchange.protocol.Phase;
import dev.bourse.gateway.access.Call;
import dev.bourse.gateway.access.Principal;
import dev.bourse.gateway.access.Scope;
import dev.bourse.gateway.call.AccountAccess;
import dev.bourse.gateway.call.Audit;
import dev.bourse.gateway.call.Calls;
import dev.bourse.gateway.call.CallsInProgress;
import dev.bourse.gateway.call.ExchangeService;
import dev.bourse.gateway.call.FeatureContext;
import dev.bourse.gateway.call.Request;
import dev.bourse.gateway.call.SecondFactorCheck;
import dev.bourse.gateway.inprocess.InProcessExchange;
import dev.bourse.gateway.model.Asset;
import dev.bourse.gateway.order.Commands;
import dev.bourse.gateway.order.NewInstrument;
import dev.bourse.gateway.port.AuditLog;
import dev.bourse.gateway.port.OutputQueue;
import dev.bourse.gateway.rest.Authentication;
import dev.bourse.gateway.rest.GatewayApi;
import dev.bourse.gateway.trading.TradingFeature;
import dev.bourse.gateway.users.identity.Key;
import dev.bourse.gateway.users.identity.SeenSignatures;
import dev.bourse.gateway.users.identity.Sessions;
import dev.bourse.gateway.users.identity.Signatures;
import dev.bourse.gateway.users.identity.User;
import dev.bourse.gateway.users.identity.Users;
import dev.bourse.platform.access.Role;
import dev.bourse.platform.access.Secret;
import dev.bourse.platform.config.Settings;
import dev.bourse.platform.http.Contract;
import dev.bourse.platform.http.problem.ErrorCode;
import dev.bourse.platform.http.problem.Problem;
import dev.bourse.platform.telemetry.PrometheusTelemetry;
import dev.bourse.platform.time.Clock;
import io.vertx.core.Future;
import io.vertx.core.VerticleBase;
import io.vertx.core.Vertx;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Trades for a while on a market of its own, so that the JVM has compiled the way of an order before the first real one
 * comes. Core, users, secret and metrics exist only in this object, and its doors listen on free ports of loopback.
 */
final class WarmUp extends VerticleBase {

    static final String SYMBOL = "WARM";

    private static final Logger LOG = LoggerFactory.getLogger(WarmUp.class);
    private static final int STORED_OUTPUTS = 1_000;
    private static final long UNITS = 1_000_000_000_000L;

    /** The history is short, so that its oldest entries leave as they do later in the day. */
    private static final Map<String, String> SETTINGS = Map.of(
            "market.simulated", "true",
            "gateway.port", "0",
            "gateway.binary", "true",
            "gateway.binary-port", "0",
            "gateway.address-rate", "10000000",
            "gateway.caller-rate", "10000000",
            "gateway.max-nonces", "20000000",
            "gateway.kept-orders", "2000",
            "gateway.kept-events", "10000");

    private final GatewayOptions options = GatewayOptions.from(Settings.of(SETTINGS));
    private final PrometheusTelemetry telemetry = new PrometheusTelemetry();
    private final Users users = new Users(false);
    private final Duration duration;
    private final AuditLog log;
    private final Clock clock;
    private final InProcessExchange core;
    private final Sessions sessions;
    private final Signatures signatures;
    private long orders;

    /** @param log gets only the refused attempts of strangers who find the ports */
    WarmUp(Duration duration, AuditLog log, Clock clock, SecureRandom random) {
        this.duration = duration;
        this.log = log;
        this.clock = clock;
        core = new InProcessExchange(clock, STORED_OUTPUTS);
        byte[] bytes = new byte[32];
        random.nextBytes(bytes);
        Secret secret = Secret.of(bytes);
        sessions = new Sessions(secret, users, options.identity().sessions(), begun -> {});
        signatures = new Signatures(
                users,
                secret,
                Map.of(),
                options.identity().signatures().window(),
                options.identity().signatures().maxNonces(),
                SeenSignatures.NONE);
    }

    /** Returns the number of accepted orders. It does not fail, because a cold gateway is better than none. */
    Future<Long> run(Vertx host) {
        LOG.info("warming up for {} ms", duration.toMillis());
        return host.deployVerticle(this)
                .compose(host::undeploy)
                .onFailure(failure -> LOG.warn("the warm-up has ended early", failure))
                .transform(ended -> {
                    core.close();
                    telemetry.close();
                    return Future.succeededFuture(orders);
                });
    }

    @Override
    public Future<?> start() {
        ExchangeService exchange =
                new ExchangeService(context, vertx, core, options.model().limits(), telemetry);
        core.follow(exchange, new OutputQueue(options.model().queue(), context, exchange));
        exchange.begin(options.market());
        return exchange.declared()
                .compose(declared -> list(exchange))
                .compose(listed -> Contract.read(vertx, GatewayApi.GROUP))
                .compose(contract -> open(exchange, contract))
                .compose(doors -> {
                    WarmUpOrders client = new WarmUpOrders(
                            doors.port(), doors.binaryPort(), clock, List.of(trader(exchange, 1), trader(exchange, 2)));
                    return exchange.synchronise().compose(funded -> client.sendFor(duration));
                })
                .onSuccess(accepted -> orders = accepted);
    }

    private static Future<?> list(ExchangeService exchange) {
        Commands commands = exchange.commands();
        return exchange.execute(commands.addAsset(2, "CASH"))
                .compose(added -> exchange.submitAndApply(commands.addAsset(0, SYMBOL)))
                .compose(added -> exchange.submitAndApply(commands.addInstrument(new NewInstrument(
                        SYMBOL,
                        exchange.model().asset(SYMBOL).orElseThrow(),
                        exchange.model().asset("CASH").orElseThrow(),
                        FeeSchedule.of(100, 100),
                        1,
                        1,
                        1,
                        0))))
                .compose(added -> exchange.execute(commands.changePhaseImmediately(
                        exchange.model().listed(SYMBOL).id(), Phase.CONTINUOUS)));
    }

    private Future<Doors> open(ExchangeService exchange, Contract contract) {
        Audit audit = new Audit(log, users, exchange, clock);
        FeatureContext gateway = new FeatureContext(
                context,
                exchange,
                users,
                new AccountAccess(users, exchange),
                audit,
                clock,
                clock,
                telemetry,
                /* simulated= */ true);
        ClientAdmission admission = ClientAdmission.of(vertx, options, users, signatures, audit, clock, telemetry);
        Calls calls = new Calls(
                exchange,
                contract,
                audit,
                new NoSecondFactors(),
                telemetry.hop("gateway"),
                new CallsInProgress(users, options.model().limits().maxInFlight()));
        TradingFeature trading = new TradingFeature(gateway, admission.rates());
        trading.addTo(calls);
        Doors doors = new Doors(gateway, options, admission);
        return doors.open(
                        calls,
                        trading.events(),
                        new Authentication(sessions, signatures, options.services()),
                        closeUnauthenticated -> Future.succeededFuture())
                .map(doors);
    }

    private WarmUpOrders.Trader trader(ExchangeService exchange, int account) {
        Commands commands = exchange.commands();
        exchange.submit(commands.open(account));
        exchange.submit(commands.verify(account, Kyc.VERIFIED));
        for (Asset asset : exchange.model().assets()) {
            exchange.submit(commands.deposit(account, asset.id(), UNITS, asset.symbol(), 0));
        }
        String name = "trader" + account;
        long now = clock.millis();
        users.put(User.created(name, Role.TRADER, now, "", /* registered= */ false)
                .withClaim(account, now, name, List.of())
                .withKey(new Key(name, name, now, Set.of(Scope.READ, Scope.TRADE), List.of(), 0)));
        return new WarmUpOrders.Trader(
                account == 1, sessions.begin(name, name, now).accessToken(), name, signatures.secretOf(name));
    }

    /** This market has no user with a second factor. */
    private static final class NoSecondFactors implements SecondFactorCheck {

        @Override
        public void requireEnrolled(Call call, Principal principal) {}

        @Override
        public Future<Void> useCode(Call call, Request request) {
            return Future.failedFuture(Problem.of(ErrorCode.NOT_ALLOWED));
        }
    }
}
