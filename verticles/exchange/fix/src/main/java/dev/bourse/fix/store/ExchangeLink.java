package dev.bourse.fix.store;

import dev.bourse.exchange.output.FollowedOutputs;
import dev.bourse.gateway.call.ExchangeService;
import dev.bourse.gateway.port.Exchange;
import io.vertx.core.Context;

/** The parts of a gateway through which journals reach the exchange. Use them on the context. */
public record ExchangeLink(
        Context context, ExchangeService exchange, Exchange commands, FollowedOutputs.Source outputs) {}
