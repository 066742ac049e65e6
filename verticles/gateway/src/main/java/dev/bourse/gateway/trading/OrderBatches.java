package dev.bourse.gateway.trading;

import dev.bourse.exchange.client.ExchangeClient;
import dev.bourse.gateway.access.Principal;
import dev.bourse.gateway.call.ExchangeService;
import dev.bourse.gateway.call.Request;
import dev.bourse.gateway.order.Fields;
import dev.bourse.gateway.trading.OrderCalls.Prepared;
import dev.bourse.platform.http.Reply;
import io.vertx.core.Future;
import java.util.List;
import java.util.function.Consumer;

/**
 * Executes batches of orders, changes and cancellations. A batch is one entry of the exchange's log. Each command has
 * the result that its single call would have, so a rejection does not stop the others.
 */
final class OrderBatches {
    private final ExchangeService exchange;
    private final OrderCalls orders;
    private final Consumer<Principal> rateLimit;

    /** @param rateLimit counts a call, and throws if there are too many */
    OrderBatches(ExchangeService exchange, OrderCalls orders, Consumer<Principal> rateLimit) {
        this.exchange = exchange;
        this.orders = orders;
        this.rateLimit = rateLimit;
    }

    Future<Reply> answer(Request request) {
        List<Fields> commands = request.body().list("commands", ExchangeClient.MAX_TOGETHER, command -> command);
        if (commands.stream().anyMatch(command -> command.all().size() != 1)) {
            throw request.body().invalid("commands", "one of place, replace and cancel in each command");
        }
        // The call itself has counted for the first command.
        commands.stream().skip(1).forEach(command -> rateLimit.accept(request.principal()));
        boolean needsModel = commands.stream().anyMatch(command -> command.has("replace"));
        return needsModel
                ? exchange.caughtUp().compose(caughtUp -> execute(request, commands))
                : execute(request, commands);
    }

    private Future<Reply> execute(Request request, List<Fields> commands) {
        return CommandBatches.execute(exchange, commands, command -> prepare(request, command), "order");
    }

    private Prepared prepare(Request request, Fields command) {
        if (command.has("replace")) {
            Fields change = command.fields("replace");
            return orders.replace(request, change, change);
        }
        return command.has("place")
                ? orders.place(request, command.fields("place"))
                : orders.cancel(request, command.fields("cancel"));
    }
}
