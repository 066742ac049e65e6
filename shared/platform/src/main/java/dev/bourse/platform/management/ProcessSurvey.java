package dev.bourse.platform.management;

import dev.bourse.platform.redis.RedisAddress;
import dev.bourse.platform.redis.RedisLink;
import dev.bourse.platform.survey.FixSessionReport;
import dev.bourse.platform.survey.SurveyQuery;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.eventbus.DeliveryOptions;
import io.vertx.core.eventbus.EventBus;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;

/**
 * Sends a query to all processes and collects their answers. Without Redis, it queries only its own process. Runs on
 * the context that created it.
 */
public final class ProcessSurvey {
    /** Longer than the time for which a cluster member waits for another member that does not answer. */
    private static final long TIMEOUT_MILLIS = 3_000;

    private final String client = UUID.randomUUID().toString();
    private final Context context;
    private final Optional<EventBus> ownProcess;
    private final Optional<RedisLink> queries;
    private final Optional<RedisLink> answers;
    private final Map<Long, Round> rounds = new HashMap<>();
    private long asked;

    /** The answers to one query. They can arrive before Redis has said how many to expect. */
    private static final class Round {
        private final List<JsonObject> received = new ArrayList<>();
        private final Promise<List<JsonObject>> done = Promise.promise();
        private int expected = Integer.MAX_VALUE;

        void add(JsonObject answer) {
            received.add(answer);
            expect(expected);
        }

        void expect(int count) {
            expected = count;
            if (received.size() >= expected) {
                done.tryComplete(List.copyOf(received));
            }
        }
    }

    /** @param ownProcess the event bus of this process's {@link SurveyResponder} */
    public ProcessSurvey(Vertx vertx, Optional<RedisAddress> redis, Optional<EventBus> ownProcess) {
        this.context = vertx.getOrCreateContext();
        this.ownProcess = ownProcess;
        queries = redis.map(address ->
                RedisLink.open(vertx, address, SurveyMessage.REDIS_TIMEOUT, opened -> Future.succeededFuture()));
        answers = redis.map(
                address -> SurveyMessage.subscribe(vertx, address, SurveyMessage.ANSWERS + client, this::received));
    }

    /** Whether queries reach other processes. */
    private boolean isConnected() {
        return queries.filter(RedisLink::isConnected).isPresent()
                && answers.filter(RedisLink::isConnected).isPresent();
    }

    /** Returns the answers that arrive within three seconds. */
    public <T> Future<List<T>> ask(SurveyQuery query, Class<T> answer) {
        long number = ++asked;
        return context.executeBlocking(
                        () -> new SurveyMessage(
                                client, number, query.getClass().getSimpleName(), JsonObject.mapFrom(query)),
                        false)
                .compose(this::collect)
                .compose(all -> context.executeBlocking(
                        () -> all.stream().map(json -> json.mapTo(answer)).toList(), false));
    }

    /** Returns the FIX sessions of all processes. A sandbox has no responder, and its FIX group shares this Vert.x. */
    public Future<List<FixSessionReport>> fixSessions(SurveyQuery.FixSessions query) {
        Future<List<FixSessionReport.OfProcess>> reports = ownProcess.isEmpty() && queries.isEmpty()
                ? FixSurvey.ask(context.owner(), query).map(List::of)
                : ask(query, FixSessionReport.OfProcess.class);
        return reports.map(
                all -> all.stream().flatMap(each -> each.sessions().stream()).toList());
    }

    private Future<List<JsonObject>> collect(SurveyMessage query) {
        Round round = new Round();
        rounds.put(query.number(), round);
        long timer = context.owner().setTimer(TIMEOUT_MILLIS, due -> round.expect(0));
        if (isConnected()) {
            query.publish(queries.orElseThrow(), SurveyMessage.QUERIES)
                    .onComplete(round::expect, failure -> askOwnProcess(query, round));
        } else {
            askOwnProcess(query, round);
        }
        return round.done.future().andThen(ended -> {
            context.owner().cancelTimer(timer);
            rounds.remove(query.number());
        });
    }

    private void askOwnProcess(SurveyMessage query, Round round) {
        ownProcess.ifPresentOrElse(
                bus -> bus.<JsonObject>request(
                                SurveyResponder.LOCAL, query.json(), new DeliveryOptions().setLocalOnly(true))
                        .onComplete(answer -> context.runOnContext(back -> {
                            if (answer.succeeded() && round.received.isEmpty()) {
                                round.add(answer.result().body());
                            }
                            round.expect(0);
                        })),
                () -> round.expect(0));
    }

    private void received(SurveyMessage answer) {
        Optional.ofNullable(rounds.get(answer.number())).ifPresent(round -> round.add(answer.body()));
    }
}
