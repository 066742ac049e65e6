package dev.bourse.gateway;

import dev.bourse.admin.ClientAdmission;
import dev.bourse.admin.GatewayVerticle;
import dev.bourse.admin.access.Principal;
import dev.bourse.admin.call.Contexts;
import dev.bourse.admin.call.Request;
import dev.bourse.admin.identity.Signatures.Signed;
import dev.bourse.client.ApiCredentials;
import dev.bourse.exchange.output.FollowedOutputs;
import dev.bourse.gateway.binary.BinaryServer;
import dev.bourse.gateway.call.AccountAccess;
import dev.bourse.gateway.call.ExchangeService;
import dev.bourse.gateway.call.FeatureContext;
import dev.bourse.gateway.entry.MemberLeases;
import dev.bourse.gateway.entry.QueryModel;
import dev.bourse.gateway.port.Exchange;
import dev.bourse.gateway.port.OutputQueue;
import dev.bourse.gateway.port.Outputs;
import dev.bourse.gateway.trading.EventStreams;
import dev.bourse.platform.config.HostPort;
import dev.bourse.platform.config.StartFailure;
import dev.bourse.platform.http.limit.Address;
import dev.bourse.platform.http.problem.Problem;
import dev.bourse.platform.request.Call;
import dev.bourse.platform.telemetry.Telemetry;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Handler;
import io.vertx.core.net.NetSocket;
import io.vertx.core.net.ServerSSLOptions;
import java.util.function.Supplier;

/**
 * What binary and FIX sessions run on: an event loop, an exchange link and a member model, which queries never use.
 * Users, rate limits and the audit log are those of the gateway. Use it on its {@link #context}.
 */
public final class EntryGateway {
    private static final long CHECK_INTERVAL_MILLIS = 1_000;

    private final Gateway gateway;
    private final Context context;
    private final ExchangeService exchange;
    private final Exchange commands;
    private final AccountAccess accounts;
    private final MemberLeases members;

    EntryGateway(Gateway gateway, Context context, ExchangeService exchange, Exchange commands, QueryModel queries) {
        this.gateway = gateway;
        this.context = context;
        this.exchange = exchange;
        this.commands = commands;
        accounts = new AccountAccess(gateway.context().users(), exchange);
        members = new MemberLeases(
                context, exchange, accounts, queries, gateway.context().telemetry());
        context.owner().setPeriodic(CHECK_INTERVAL_MILLIS, _ -> {
            members.check();
            commands.failOverdue(exchange.limits().timeout());
            exchange.demand().check();
        });
    }

    /** Starts order entry beside a gateway's full model, once that gateway has checked its stores. */
    static EntryGateway beside(Gateway gateway, GatewayVerticle verticle, Exchange commands, Outputs outputs) {
        Context context = verticle.context();
        Telemetry telemetry = gateway.context().telemetry();
        GatewayOptions options = gateway.options();
        ExchangeService exchange = new ExchangeService(
                context, context.owner(), commands, options.model().limits().ofMembers(), telemetry);
        exchange.pair(gateway.exchange());
        OutputQueue queue = new OutputQueue(Gateway.MAX_WAITING_OUTPUTS, context, exchange);
        telemetry.gauge(
                "gateway.entry.applied",
                "number of the last output that order entry has read",
                () -> exchange.model().applied());
        telemetry.health().ready("order-entry", () -> Gateway.readiness(exchange));
        telemetry.health().live("order-entry", () -> Gateway.exchangeLiveness(exchange));
        verticle.onStop(() -> Gateway.stop(outputs, exchange, queue));
        Contexts.on(context, gateway.exchange().declared()).onSuccess(_ -> {
            outputs.follow(exchange, queue);
            switch (options.exchange()) {
                case SEQUENCER -> {
                    exchange.requireTimelines(gateway.exchange().model().timelines());
                    exchange.begin(options.admin().market());
                }
                case IN_PROCESS -> exchange.assumeDeclared();
            }
        });
        return new EntryGateway(gateway, context, exchange, commands, gateway.queryModel());
    }

    public Context context() {
        return context;
    }

    /** Sends commands, and has the member model. */
    public ExchangeService exchange() {
        return exchange;
    }

    public Exchange commands() {
        return commands;
    }

    public AccountAccess accounts() {
        return accounts;
    }

    public MemberLeases members() {
        return members;
    }

    /** Its audit log and its nonces need {@link #onGateway}. */
    public ClientAdmission admission() {
        return gateway.admission();
    }

    /** Opens further readers of the outputs, on any thread. */
    public FollowedOutputs.Source outputs() {
        return gateway.readers();
    }

    /** Runs work on the gateway's main context, and completes on that of order entry. */
    public <T> Future<T> onGateway(Supplier<Future<T>> work) {
        return Contexts.on(context, Contexts.call(gateway.context().context(), work));
    }

    /** Opens a TCP port, with TLS if the gateway has a certificate. Returns its number. */
    public Future<Integer> listen(String portSetting, HostPort address, Handler<NetSocket> sockets) {
        return onGateway(() -> admission().serverOptions(address))
                .compose(options -> context.owner()
                        .createNetServer(options)
                        .connectHandler(sockets)
                        .listen()
                        .recover(failure -> Future.failedFuture(
                                StartFailure.cannotListen(portSetting, address.host(), address.port(), failure))))
                .compose(server -> onGateway(() -> {
                    admission().certificate().ifPresent(files -> files.renew(server, new ServerSSLOptions()));
                    return Future.succeededFuture(server.actualPort());
                }));
    }

    /** Accepts binary sessions, and returns the port. Thread-safe. */
    public Future<Integer> listenForBinary(String portSetting, HostPort address) {
        return Contexts.call(context, () -> {
            FeatureContext shared = gateway.context();
            BinaryServer.Services services = new BinaryServer.Services(
                    exchange,
                    new EventStreams(exchange, accounts),
                    members,
                    accounts,
                    shared.users(),
                    new BinaryIdentity(),
                    admission().rates(),
                    admission().connections(),
                    shared.clock());
            return listen(portSetting, address, new BinaryServer(context, services, shared.telemetry()).start());
        });
    }

    private final class BinaryIdentity implements BinaryServer.Identity {
        @Override
        public Future<Principal> logOn(Signed signed, Address from) {
            Supplier<Principal> signer = () -> admission()
                    .signatures()
                    .principal(
                            signed,
                            ApiCredentials.METHOD,
                            ApiCredentials.TARGET,
                            new byte[0],
                            from,
                            gateway.context().clock().millis());
            return onGateway(() -> {
                gateway.exchange().requireCurrent();
                return Future.succeededFuture(admission().rates().logIn(from, signer));
            });
        }

        @Override
        public void recordRejection(Call call, Request caller, Problem problem) {
            onGateway(() -> admission().audit().recordRejection(call, caller, problem));
        }
    }
}
