package dev.bourse.gateway.call;

import dev.bourse.gateway.order.CommittedAnswer;
import dev.bourse.platform.http.Reply;
import io.vertx.core.Future;
import java.util.function.Function;

/** A command for the exchange, and how its answer becomes the reply. */
@SuppressWarnings("ArrayRecordComponent") // Never compared.
public record PreparedCommand(byte[] command, Function<CommittedAnswer, Future<Reply>> reply) {}
