package dev.bourse.gateway;

import dev.bourse.exchange.follow.ModelSnapshots;
import dev.bourse.exchange.output.FollowedOutputs;
import dev.bourse.gateway.port.Exchange;
import dev.bourse.gateway.port.Outputs;
import dev.bourse.platform.time.Clock;

/**
 * A gateway's connection to its exchange.
 *
 * @param commands accepts commands
 * @param outputs sends the outputs to the model
 * @param snapshots snapshots of the model
 * @param readers opens further readers of the outputs
 * @param clock the time of the exchange
 */
record ExchangeAccess(
        Exchange commands, Outputs outputs, ModelSnapshots snapshots, FollowedOutputs.Source readers, Clock clock) {}
