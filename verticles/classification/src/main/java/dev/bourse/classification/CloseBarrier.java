package dev.bourse.classification;

import dev.bourse.market.instrument.Instrument;
import dev.bourse.market.message.StateBatch;
import dev.bourse.market.message.StateLayout;
import dev.bourse.platform.bus.OwnerRequest;
import dev.bourse.platform.bus.Stage;
import dev.bourse.platform.cluster.Node;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.eventbus.DeliveryOptions;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Waits until the partitions of other instruments have reached the close of a bar, and reads their states at that
 * close. A partition that does not get there in time is <em>behind</em>. Nobody waits for it again until it has caught
 * up, so it delays the others once and not at each close. Used on the partition's context.
 */
final class CloseBarrier {
    private static final Logger LOG = LoggerFactory.getLogger(CloseBarrier.class);
    private static final long ANSWER_MILLIS = 2_000;

    private final Node node;
    private final StateLayout layout;
    private final Duration patience;

    /** For each partition that is behind, the last close that it has missed. */
    private final Map<Integer, Long> behind = new HashMap<>();

    /** @param patience how long to wait for a partition */
    CloseBarrier(Node node, StateLayout layout, Duration patience) {
        this.node = node;
        this.layout = layout;
        this.patience = patience;
    }

    /**
     * The states of these instruments before a time, by symbol. Never fails: a partition that is behind gives its
     * newest states, or none.
     */
    Future<Map<String, long[]>> statesBefore(long end, Collection<String> symbols) {
        Map<String, long[]> states = new HashMap<>();
        List<Future<?>> answers = new ArrayList<>();
        MarketStates.byPartition(node, symbols)
                .forEach((partition, instruments) ->
                        answers.add(read(partition, end, instruments).map(batch -> {
                            states.putAll(MarketStates.bySymbol(batch, layout, instruments));
                            return batch;
                        })));
        return Future.join(answers).transform(ended -> Future.succeededFuture(states));
    }

    private Future<StateBatch> read(int partition, long end, List<Instrument> instruments) {
        JsonArray ids = new JsonArray(instruments.stream().map(Instrument::id).toList());
        JsonObject query = JsonObject.of("op", "closed", "end", end, "instruments", ids);
        if (behind.containsKey(partition) || patience.isZero()) {
            return readAtOnce(partition, query).andThen(answer -> {
                if (answer.succeeded() && answer.result().header().watermark() >= behind.getOrDefault(partition, 0L)) {
                    behind.remove(partition);
                } else {
                    behind.put(partition, end);
                }
            });
        }
        Promise<StateBatch> reached = Promise.promise();
        OwnerRequest<StateBatch> request = new OwnerRequest<>(
                node.vertx(), Stage.STATES.query(partition), () -> query, reached::tryComplete, () -> {});
        long timer = node.vertx().setTimer(Math.max(1, patience.toMillis()), late -> {
            request.close();
            behind.put(partition, end);
            LOG.warn(
                    "classification: partition {} has not reached the close at {} within {} ms"
                            + " (classification.close-wait), so engines see older states of {}",
                    partition,
                    end,
                    patience.toMillis(),
                    instruments.stream().map(Instrument::symbol).toList());
            readAtOnce(partition, query).onComplete(reached::tryComplete, reached::tryFail);
        });
        request.ask();
        return reached.future().andThen(ended -> node.vertx().cancelTimer(timer));
    }

    private Future<StateBatch> readAtOnce(int partition, JsonObject query) {
        return node.vertx()
                .eventBus()
                .<StateBatch>request(
                        Stage.STATES.query(partition),
                        query.copy().put("wait", false),
                        new DeliveryOptions().setSendTimeout(ANSWER_MILLIS))
                .map(answer -> answer.body());
    }
}
