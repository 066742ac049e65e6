package dev.bourse.gateway.call;

import dev.bourse.exchange.client.ExchangeClient;
import dev.bourse.gateway.order.CommittedAnswer;
import dev.bourse.platform.http.Reply;
import dev.bourse.platform.http.Responses;
import dev.bourse.platform.http.problem.Problem;
import io.vertx.core.CompositeFuture;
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
    public static <T> Future<Reply> execute(
            ExchangeService exchange, List<T> items, Function<T, PreparedCommand<Reply>> prepare, String field) {
        Function<Reply, Future<JsonObject>> succeeded = reply -> Future.succeededFuture(
                new JsonObject().put("status", reply.status()).put(field, reply.body()));
        return results(exchange, items, item -> prepare.apply(item).then(succeeded), CommandBatches::rejected)
                .map(results -> Reply.ok(new JsonObject().put("results", new JsonArray(results))));
    }

    /**
     * As {@link #execute}, with results of any kind.
     *
     * @param rejected gives the result of an item that has failed
     */
    public static <I, T> Future<List<T>> results(
            ExchangeService exchange,
            List<I> items,
            Function<I, PreparedCommand<T>> prepare,
            Function<Problem, T> rejected) {
        List<byte[]> sent = new ArrayList<>();
        List<Function<List<CommittedAnswer>, Future<T>>> readers = new ArrayList<>();
        for (I item : items) {
            try {
                PreparedCommand<T> prepared = prepare.apply(item);
                int position = sent.size();
                sent.add(prepared.command());
                readers.add(answers -> prepared.result().apply(answers.get(position)));
            } catch (Problem invalid) {
                readers.add(answers -> Future.failedFuture(invalid));
            }
        }
        Future<List<CommittedAnswer>> answered = submit(exchange, sent, new ArrayList<>());
        return answered.compose(_ -> Future.all(readers.stream()
                        .map(reader -> answered.compose(reader)
                                .otherwise(failure -> rejected.apply(Responses.problem(failure, 0))))
                        .toList()))
                .map(CompositeFuture::list);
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

    private static JsonObject rejected(Problem reason) {
        JsonObject problem = Responses.document(reason);
        return new JsonObject().put("status", problem.getValue("status")).put("problem", problem);
    }
}
