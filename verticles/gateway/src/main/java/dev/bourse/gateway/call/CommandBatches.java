package dev.bourse.gateway.call;

import dev.bourse.exchange.client.ExchangeClient;
import dev.bourse.gateway.order.CommittedAnswer;
import dev.bourse.gateway.order.Fields;
import dev.bourse.platform.http.Reply;
import dev.bourse.platform.http.Responses;
import dev.bourse.platform.http.problem.Problem;
import io.vertx.core.Future;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/** Executes the items of a list in their order. Each has its own result, so a rejection does not stop the others. */
public final class CommandBatches {
    private CommandBatches() {}

    /**
     * Executes the items. Up to {@link ExchangeClient#MAX_TOGETHER} of them are one entry of the exchange's log.
     *
     * @param field the name of a successful item's reply in its result
     */
    public static Future<Reply> execute(
            ExchangeService exchange, List<Fields> items, Function<Fields, PreparedCommand> prepare, String field) {
        List<byte[]> sent = new ArrayList<>();
        List<Function<List<CommittedAnswer>, Future<Reply>>> replies = new ArrayList<>();
        for (Fields item : items) {
            try {
                PreparedCommand prepared = prepare.apply(item);
                int position = sent.size();
                sent.add(prepared.command());
                replies.add(answers -> prepared.reply().apply(answers.get(position)));
            } catch (Problem invalid) {
                replies.add(answers -> Future.failedFuture(invalid));
            }
        }
        Future<List<CommittedAnswer>> answered = submit(exchange, sent, new ArrayList<>());
        return answered.compose(committed -> Future.all(replies.stream()
                        .map(reply -> result(answered.compose(reply), field))
                        .toList()))
                .map(results -> Reply.ok(new JsonObject().put("results", new JsonArray(results.list()))));
    }

    private static Future<List<CommittedAnswer>> submit(
            ExchangeService exchange, List<byte[]> commands, List<CommittedAnswer> answers) {
        int first = answers.size();
        if (first == commands.size()) {
            return Future.succeededFuture(answers);
        }
        // Once the first group is executed, an error must not claim that nothing was executed.
        return exchange.submitTogether(
                        commands.subList(first, Math.min(commands.size(), first + ExchangeClient.MAX_TOGETHER)))
                .recover(failure -> Future.failedFuture(first == 0 ? failure : ExchangeService.unknownOutcome()))
                .compose(group -> {
                    answers.addAll(group);
                    return submit(exchange, commands, answers);
                });
    }

    private static Future<JsonObject> result(Future<Reply> reply, String field) {
        return reply.map(done -> new JsonObject().put("status", done.status()).put(field, done.body()))
                .otherwise(failure -> {
                    JsonObject problem = Responses.document(Responses.problem(failure, 0));
                    return new JsonObject()
                            .put("status", problem.getValue("status"))
                            .put("problem", problem);
                });
    }
}
