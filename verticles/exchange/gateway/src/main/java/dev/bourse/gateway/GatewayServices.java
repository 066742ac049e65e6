package dev.bourse.gateway;

import dev.bourse.admin.ClientAdmission;
import dev.bourse.admin.call.Calls;
import dev.bourse.admin.call.Contexts;
import dev.bourse.exchange.follow.SnapshotOptions;
import dev.bourse.exchange.output.FollowedOutputs;
import dev.bourse.gateway.call.AccountAccess;
import dev.bourse.gateway.call.ExchangeService;
import dev.bourse.gateway.port.Exchange;
import dev.bourse.gateway.trading.EventStreams;
import dev.bourse.platform.config.HostPort;
import dev.bourse.platform.http.HttpListener;
import dev.bourse.platform.time.Clock;
import io.vertx.core.Context;
import io.vertx.core.Future;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Supplier;

/**
 * The parts of a running gateway, with which another module offers a further protocol. Use them on its context.
 *
 * @param orderEntry starts order entry with the first call. It can have another context
 * @param outputs opens further readers of the exchange's outputs, on any thread
 * @param snapshots for further models, which share the folder
 * @param api empty for a gateway without ports
 * @param marketClock the time of the exchange, which differs from that of clients only in a sandbox
 */
public record GatewayServices(
        Context context,
        ExchangeService exchange,
        Exchange commands,
        Supplier<Future<EntryGateway>> orderEntry,
        FollowedOutputs.Source outputs,
        SnapshotOptions snapshots,
        AccountAccess accounts,
        ClientAdmission admission,
        Optional<Api> api,
        Clock marketClock) {

    /**
     * What REST and WebSocket use, for a protocol that translates to them.
     *
     * @param listeners creates a listener with the bounds and the certificate of the gateway, from the prefix of its
     *     settings and its address
     */
    public record Api(Calls calls, EventStreams events, BiFunction<String, HostPort, HttpListener> listeners) {}

    /** Does some work on the context. Thread-safe. */
    public <T> Future<T> call(Supplier<Future<T>> work) {
        return Contexts.call(context, work);
    }
}
