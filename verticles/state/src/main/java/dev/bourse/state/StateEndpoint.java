package dev.bourse.state;

import dev.bourse.market.indicator.BarInput;
import dev.bourse.market.message.BatchHeader;
import dev.bourse.market.message.StateBatch;
import dev.bourse.platform.bus.Observers;
import dev.bourse.platform.bus.Stage;
import dev.bourse.platform.cache.CacheWriter;
import dev.bourse.platform.cache.RedisCache;
import dev.bourse.platform.cluster.Node;
import dev.bourse.state.partition.StatePartition;
import io.vertx.core.Future;
import io.vertx.core.eventbus.EventBus;
import io.vertx.core.eventbus.Message;
import io.vertx.core.eventbus.MessageConsumer;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Answers queries for a partition's states, sends its batches of states to observers, and copies the states to the
 * cache. An observer that has no room gets all changes later in one batch. Used on the partition's context.
 */
final class StateEndpoint {
    private final int number;
    private final StateQueries queries;
    private final BooleanSupplier upToDate;
    private final Supplier<BatchHeader> last;
    private final Consumer<List<BarInput>> requested;
    private final Observers<StateBatch> observers;
    private final MessageConsumer<JsonObject> consumer;
    private final Optional<CacheWriter> cache;

    /**
     * @param sequence the newest batch of states
     * @param upToDate whether the states are up to date. Until then, observers and queries are rejected
     * @param last the header of the newest batch
     * @param requested receives what the engines need from the bars
     */
    StateEndpoint(
            Node node,
            StatePartition partition,
            StateQueries queries,
            long epoch,
            long sequence,
            BooleanSupplier upToDate,
            Supplier<BatchHeader> last,
            Consumer<List<BarInput>> requested) {
        this.requested = requested;
        this.number = partition.partition();
        this.queries = queries;
        this.upToDate = upToDate;
        this.last = last;
        EventBus bus = node.vertx().eventBus();
        this.observers = new Observers<>(
                        bus,
                        Stage.STATES,
                        number,
                        epoch,
                        sequence,
                        node.clock()::nanos,
                        node.telemetry().flow(),
                        since -> partition.updatesAfter(since).batch(last.get()))
                .readyIf(upToDate);
        this.consumer = bus.consumer(Stage.STATES.query(number), this::onQuery);
        this.cache = RedisCache.writer(node.vertx(), "state", number, epoch, new StateCache(partition, upToDate, last));
    }

    Future<Void> registered() {
        return consumer.completion();
    }

    /** A batch of states was sent to classification. */
    void sent(StateBatch states) {
        observers.sent(states.withoutBars());
    }

    /** The states are up to date, so observers can register. */
    void announce() {
        observers.announce();
    }

    Future<Void> close() {
        observers.close();
        cache.ifPresent(CacheWriter::close);
        return consumer.unregister();
    }

    private void onQuery(Message<JsonObject> message) {
        if (observers.takes(message)) {
            return;
        }
        if (upToDate.getAsBoolean()) {
            queries.answer(message, last.get(), requested);
        } else {
            message.fail(Observers.NOT_READY, "partition " + number + " is not up to date yet, retry later");
        }
    }
}
