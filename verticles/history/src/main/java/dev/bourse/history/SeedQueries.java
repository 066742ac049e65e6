package dev.bourse.history;

import dev.bourse.history.query.ImportedSeeds;
import dev.bourse.history.storage.HistoryFolder;
import dev.bourse.platform.bus.SeedRequest;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.eventbus.MessageConsumer;
import io.vertx.core.json.JsonArray;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.function.Function;

/** Serves the data group's {@link SeedRequest}s on worker threads. */
final class SeedQueries {
    private static final int FAILED = 500;

    private final Vertx vertx;
    private final List<MessageConsumer<JsonArray>> consumers;

    SeedQueries(Vertx vertx, HistoryFolder history, ImportedSeeds seeds) {
        this.vertx = vertx;
        this.consumers = List.of(
                serve(SeedRequest.ADDRESS, request -> () -> seeds.ticks(SeedRequest.of(request))),
                serve(SeedRequest.REVISION, request -> () -> {
                    HistoryFolder.ImportRevision revision = history.importRevision();
                    return JsonArray.of(revision.number(), revision.end());
                }));
    }

    Future<?> registered() {
        return Future.all(consumers.stream().map(MessageConsumer::completion).toList());
    }

    Future<?> close() {
        return Future.join(consumers.stream().map(MessageConsumer::unregister).toList());
    }

    private MessageConsumer<JsonArray> serve(String address, Function<JsonArray, Callable<Object>> query) {
        return vertx.eventBus()
                .consumer(
                        address,
                        message -> vertx.executeBlocking(query.apply(message.body()), false)
                                .onComplete(
                                        message::reply,
                                        failure -> message.fail(FAILED, String.valueOf(failure.getMessage()))));
    }
}
