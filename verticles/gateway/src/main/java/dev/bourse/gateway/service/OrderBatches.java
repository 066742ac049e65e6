package dev.bourse.gateway.service;

import dev.bourse.exchange.client.ExchangeClient;
import dev.bourse.gateway.access.Principal;
import dev.bourse.gateway.order.CommittedAnswer;
import dev.bourse.gateway.order.Fields;
import dev.bourse.gateway.service.OrderCalls.Prepared;
import dev.bourse.shared.http.Reply;
import dev.bourse.shared.http.Responses;
import dev.bourse.shared.http.problem.Problem;
import io.vertx.core.Future;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;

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
        List<byte[]> sent = new ArrayList<>();
        List<Function<List<CommittedAnswer>, Future<Reply>>> replies = new ArrayList<>();
        for (Fields command : commands) {
            try {
                Prepared prepared = prepare(request, command);
                int position = sent.size();
                sent.add(prepared.command());
                replies.add(answers -> prepared.reply().apply(answers.get(position)));
            } catch (Problem invalid) {
                replies.add(answers -> Future.failedFuture(invalid));
            }
        }
        Future<List<CommittedAnswer>> answered =
                sent.isEmpty() ? Future.succeededFuture(List.of()) : exchange.submitTogether(sent);
        return answered.compose(committed -> Future.all(replies.stream()
                        .map(reply -> result(answered.compose(reply)))
                        .toList()))
                .map(results -> Reply.ok(new JsonObject().put("results", new JsonArray(results.list()))));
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

    private static Future<JsonObject> result(Future<Reply> reply) {
        return reply.map(done -> new JsonObject().put("status", done.status()).put("order", done.body()))
                .otherwise(failure -> {
                    JsonObject problem = Responses.document(Responses.problem(failure, 0));
                    return new JsonObject()
                            .put("status", problem.getValue("status"))
                            .put("problem", problem);
                });
    }
}
