package dev.bourse.classification.serving;

import dev.bourse.classification.evaluation.EvaluationRequest;
import dev.bourse.classification.partition.EngineGap;
import dev.bourse.classification.partition.EngineVersion;
import dev.bourse.market.indicator.BarInput;
import dev.bourse.market.message.Signal;
import dev.bourse.market.message.SignalBatch;
import dev.bourse.platform.flow.Backoff;
import dev.bourse.platform.partition.Partitions;
import dev.bourse.platform.time.Jitter;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.eventbus.Message;
import io.vertx.core.eventbus.ReplyException;
import io.vertx.core.eventbus.ReplyFailure;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.IntConsumer;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Calls the processes that run the engines of the registry. A call is repeated until it is answered, because the same
 * states always give the same results. Used on one context.
 */
public final class EngineCalls {
    private static final Logger LOG = LoggerFactory.getLogger(EngineCalls.class);
    private static final Duration FIRST_PAUSE = Duration.ofMillis(20);
    private static final Duration LONGEST_PAUSE = Duration.ofMillis(500);
    static final long TIMEOUT_MILLIS = 10_000;
    private static final long MAX_TIMEOUT_MILLIS = Duration.ofHours(1).toMillis();

    private final Vertx vertx;
    private final Partitions partitions;
    private final Set<Call> open = new HashSet<>();
    private boolean closed;

    /** @param partitions the partitions of the cluster */
    public EngineCalls(Vertx vertx, Partitions partitions) {
        this.vertx = vertx;
        this.partitions = partitions;
    }

    /** Calls {@code handler} with each slot whose engines have another process now. */
    public static Future<Void> onServed(Vertx vertx, IntConsumer handler) {
        return vertx.eventBus()
                .<Integer>consumer(EngineAddress.SERVED, message -> handler.accept(message.body()))
                .completion();
    }

    /** How an evaluation ended. */
    public sealed interface Outcome {}

    /** The engine has evaluated the states. */
    public record Evaluated(List<Signal> results) implements Outcome {}

    /** The engine's process has suspended it. A process that is lost or still loading never causes this. */
    public record Suspended(String reason) implements Outcome {}

    /** The request failed, and the {@link RepeatRule} ruled out a retry. */
    record Abandoned() implements Outcome {}

    /** Decides whether a call that has failed is repeated. */
    @FunctionalInterface
    public interface RepeatRule {
        /** @param isBroken whether the engine itself has failed. Otherwise its process is not ready or not available */
        boolean repeats(boolean isBroken);
    }

    /**
     * Evaluates states until an answer comes.
     *
     * @param request creates the request of each attempt
     * @param rule asked after each failure. A call that is not repeated has no results
     */
    public Future<Outcome> evaluate(EngineVersion version, Supplier<EvaluationRequest> request, RepeatRule rule) {
        Call call = new Call(version, request, rule);
        open.add(call);
        call.send();
        return call.result.future();
    }

    /** Evaluates states, or fails if the engine is not ready. */
    public Future<List<Signal>> tryOnce(EngineVersion version, EvaluationRequest request) {
        return send(version, request, TIMEOUT_MILLIS)
                .map(answer -> answer.body().signals());
    }

    /** Sends a request without states. Returns what the engine needs from the bars, or fails if it is not ready. */
    public Future<List<BarInput>> probe(EngineVersion version, EvaluationRequest request) {
        return send(version, request, TIMEOUT_MILLIS).map(answer -> EngineAddress.barInputs(answer.headers()));
    }

    private Future<Message<SignalBatch>> send(EngineVersion version, EvaluationRequest request, long timeoutMillis) {
        return vertx.eventBus()
                .request(
                        EngineAddress.of(EngineAddress.slot(version.engine(), partitions)),
                        request.batch(),
                        EngineAddress.request(version, request.market(), timeoutMillis));
    }

    /** Tells the engine's process which states a partition has skipped. */
    public void report(EngineVersion version, int partition, EngineGap gap) {
        report(version, EngineAddress.report(partition, gap));
    }

    /** Tells the engine's process why a partition has not started it, or with an empty string that it can start. */
    public void reportPending(EngineVersion version, int partition, String reason) {
        report(version, JsonObject.of("partition", partition, "pending", reason));
    }

    private void report(EngineVersion version, JsonObject report) {
        vertx.eventBus()
                .send(
                        EngineAddress.of(EngineAddress.slot(version.engine(), partitions)),
                        report,
                        EngineAddress.request(version, 0, TIMEOUT_MILLIS));
    }

    /** Another process runs the engines of this slot now, so it gets the open calls. */
    public void served(int slot) {
        Set.copyOf(open).stream()
                .filter(call -> EngineAddress.slot(call.version.engine(), partitions) == slot)
                .forEach(Call::send);
    }

    /** Repeats no further call. Open calls stay without a result. */
    public void close() {
        closed = true;
        open.clear();
    }

    private final class Call {
        private final EngineVersion version;
        private final Supplier<EvaluationRequest> request;
        private final RepeatRule rule;
        private final Promise<Outcome> result = Promise.promise();
        private final Backoff pauses = new Backoff(FIRST_PAUSE, LONGEST_PAUSE, Jitter.random());
        private long newest;
        private long timeoutMillis = TIMEOUT_MILLIS;
        private boolean reported;

        Call(EngineVersion version, Supplier<EvaluationRequest> request, RepeatRule rule) {
            this.version = version;
            this.request = request;
            this.rule = rule;
        }

        void send() {
            if (closed || result.future().isComplete()) {
                return;
            }
            long number = ++newest;
            EngineCalls.this
                    .send(version, request.get(), timeoutMillis)
                    .onComplete(
                            response -> answered(new Evaluated(response.body().signals())), failure -> {
                                if (number == newest) {
                                    failed(failure, number);
                                }
                            });
        }

        private void failed(Throwable failure, long number) {
            if (failure instanceof ReplyException reply && reply.failureCode() == EngineAddress.SUSPENDED) {
                answered(new Suspended(String.valueOf(failure.getMessage())));
                return;
            }
            if (failure instanceof ReplyException reply && reply.failureType() == ReplyFailure.TIMEOUT) {
                // Otherwise a slow batch would be retried forever.
                timeoutMillis = Math.min(2 * timeoutMillis, MAX_TIMEOUT_MILLIS);
            }
            boolean isBroken = failure instanceof ReplyException reply && reply.failureCode() == EngineAddress.FAILED;
            if (isBroken && !reported) {
                reported = true;
                LOG.error(
                        "classification: {} cannot run, retrying until it is replaced or suspended: {}",
                        version,
                        failure.getMessage());
            }
            if (!rule.repeats(isBroken)) {
                answered(new Abandoned());
                return;
            }
            vertx.setTimer(pauses.nextMillis(), due -> {
                if (number == newest) {
                    send();
                }
            });
        }

        private void answered(Outcome outcome) {
            open.remove(this);
            result.tryComplete(outcome);
        }
    }
}
