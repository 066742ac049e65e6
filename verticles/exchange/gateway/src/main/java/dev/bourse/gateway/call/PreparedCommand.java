package dev.bourse.gateway.call;

import dev.bourse.gateway.order.CommittedAnswer;
import io.vertx.core.Future;
import java.util.function.Function;

/**
 * A command for the exchange, and how its answer becomes a result.
 *
 * @param result throws the problem for the client, or fails with it, if the exchange has rejected the command
 */
@SuppressWarnings("ArrayRecordComponent") // Never compared.
public record PreparedCommand<T>(byte[] command, Function<CommittedAnswer, Future<T>> result) {
    /** The same command, with a further step after its result. */
    public <U> PreparedCommand<U> then(Function<T, Future<U>> next) {
        return new PreparedCommand<>(command, answer -> result.apply(answer).compose(next));
    }

    /** Sends the command, and returns its result. */
    public Future<T> execute(ExchangeService exchange) {
        return exchange.submit(command).compose(result);
    }
}
