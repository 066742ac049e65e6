package dev.bourse.classification;

import dev.bourse.classification.partition.RecentSignals;
import dev.bourse.market.message.Signal;
import dev.bourse.market.message.SignalBatch;
import dev.bourse.platform.bus.BatchPublisher;
import dev.bourse.platform.bus.SignalRequest;
import dev.bourse.platform.bus.Stage;
import dev.bourse.platform.cache.CacheWriter;
import dev.bourse.platform.cache.RedisCache;
import dev.bourse.platform.cluster.Node;
import io.vertx.core.Future;
import io.vertx.core.eventbus.Message;
import io.vertx.core.eventbus.MessageConsumer;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Optional;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Answers queries for the newest signals of a partition, and copies them to the cache. Both wait until the signals of
 * previous owners are read from the log. The partition already works meanwhile. Used on the partition's context.
 */
final class SignalQueries {
    private static final Logger LOG = LoggerFactory.getLogger(SignalQueries.class);

    private final RecentSignals recent;
    private final Future<List<SignalBatch>> earlier;
    private final BatchPublisher<SignalBatch> publisher;
    private final LongSupplier watermark;
    private final MessageConsumer<JsonObject> consumer;
    private final SignalExplainer explainer;
    private final EngineOverview engines;
    private final SignalCache cache;
    private final Optional<CacheWriter> cacheWriter;

    /**
     * @param capacity number of signals that are kept for queries
     * @param before the signals of previous owners, oldest first
     */
    SignalQueries(
            Node node,
            int partition,
            int capacity,
            Future<List<SignalBatch>> before,
            BatchPublisher<SignalBatch> publisher,
            LongSupplier watermark,
            SignalExplainer explainer,
            EngineOverview engines) {
        this.explainer = explainer;
        this.engines = engines;
        this.recent = new RecentSignals(capacity);
        this.publisher = publisher;
        this.watermark = watermark;
        this.cache = new SignalCache(node, partition, publisher.last(0).sequence());
        this.cacheWriter = RedisCache.writer(
                node.vertx(), "signal", partition, publisher.last(0).epoch(), cache);
        this.earlier = before.onSuccess(batches -> recent.addBefore(batches.stream()
                        .flatMap(batch -> batch.signals().stream())
                        .toList()))
                .onFailure(failure -> LOG.warn(
                        "classification: partition {}: cannot read the"
                                + " previous owners' signals, so queries will omit them",
                        partition,
                        failure));
        cacheWriter.ifPresent(writer -> earlier.otherwise(List.of()).onSuccess(cache::addEarlier));
        this.consumer = node.vertx().eventBus().consumer(Stage.SIGNALS.query(partition), this::answer);
    }

    Future<Void> registered() {
        return consumer.completion();
    }

    /** Adds signals that are about to be published. */
    void add(SignalBatch signals) {
        recent.addAll(signals.signals());
        cacheWriter.ifPresent(writer -> {
            cache.add(signals);
            writer.flush();
        });
    }

    Future<Void> close() {
        cacheWriter.ifPresent(CacheWriter::close);
        return consumer.unregister();
    }

    /** The answer is an empty object if the partition does not have the signal. */
    private Future<JsonObject> explain(JsonObject query) {
        SignalRequest request = SignalRequest.of(query);
        String signalClass = query.getString("class");
        List<Signal> found = recent.newest(
                1,
                signal -> request.matches(signal) && (signalClass == null || signalClass.equals(signal.signalClass())));
        return found.isEmpty() ? Future.succeededFuture(JsonObject.of()) : explainer.explain(found.getFirst());
    }

    private void answer(Message<JsonObject> message) {
        if (publisher.observers().takes(message)) {
            return;
        }
        switch (String.valueOf(message.body().getValue("op"))) {
            case "engines" -> message.reply(engines.classNames());
            case "published" -> message.reply(engines.published());
            case "statuses" -> message.reply(engines.statuses());
            case "members" -> reply(message, engines.classes());
            case "explain" -> reply(message, earlier.transform(known -> explain(message.body())));
            default -> answerRecent(message);
        }
    }

    private static void reply(Message<JsonObject> message, Future<JsonObject> response) {
        response.onComplete(message::reply, failure -> message.fail(500, String.valueOf(failure.getMessage())));
    }

    private void answerRecent(Message<JsonObject> message) {
        try {
            RecentQuery query = RecentQuery.of(message.body());
            earlier.onComplete(known -> message.reply(new SignalBatch(
                    publisher.last(watermark.getAsLong()), recent.newest(query.limit(), query::matches))));
        } catch (IllegalArgumentException invalid) {
            message.fail(400, invalid.getMessage());
        }
    }
}
