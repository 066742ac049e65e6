package dev.bourse.gateway;

import dev.bourse.admin.GatewayVerticle;
import dev.bourse.exchange.follow.ModelSnapshots;
import dev.bourse.exchange.follow.SnapshotOptions;
import dev.bourse.exchange.output.FollowedOutputs;
import dev.bourse.gateway.port.Exchange;
import dev.bourse.gateway.port.Outputs;
import dev.bourse.platform.time.Clock;
import io.vertx.core.Future;
import java.util.function.Function;

/**
 * A gateway's connection to its exchange.
 *
 * @param commands accepts commands
 * @param outputs sends the outputs to the model
 * @param snapshots snapshots of the model
 * @param readers opens further readers of the outputs
 * @param clock the time of the exchange
 * @param orderEntry starts order entry for a gateway. Called once at most, on the gateway's context
 */
record ExchangeAccess(
        Exchange commands,
        Outputs outputs,
        ModelSnapshots snapshots,
        FollowedOutputs.Source readers,
        Clock clock,

        Function<Gateway, Future<EntryGateway>> orderEntry) {
    /** For a core in this process. Order entry shares the gateway's event loop, and nothing has snapshots. */
    static ExchangeAccess inProcess(
            GatewayVerticle verticle, Exchange commands, Outputs outputs, FollowedOutputs.Source readers, Clock clock) {
        return new ExchangeAccess(
                commands,
                outputs,
                new ModelSnapshots(Gateway.NAME, SnapshotOptions.none()),
                readers,
                clock,
                gateway -> Future.succeededFuture(EntryGateway.beside(gateway, verticle, commands, outputs)));
    }
}
