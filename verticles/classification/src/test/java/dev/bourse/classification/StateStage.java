package dev.bourse.classification;

import dev.bourse.market.instrument.Instrument;
import dev.bourse.market.message.LookbackField;
import dev.bourse.market.message.Signal;
import dev.bourse.market.message.SignalBatch;
import dev.bourse.market.message.StateBatch;
import dev.bourse.market.message.StateDecimals;
import dev.bourse.market.message.StateField;
import dev.bourse.market.message.StateLayout;
import dev.bourse.platform.bus.BatchSender;
import dev.bourse.platform.bus.SignalRequest;
import dev.bourse.platform.bus.Stage;
import dev.bourse.platform.cluster.Node;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.eventbus.ReplyException;
import io.vertx.core.json.JsonObject;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/** Simulates the state group and the observers of one partition: sends states, collects signals and sends queries. */
final class StateStage {
    static final long WATERMARK = 1_700_000_000_000L;
    private static final StateLayout LAYOUT = new StateLayout(List.of(20));
    private static final long TIMEOUT_SECONDS = 30;
    private static final int RETAINED = 1_000_000;

    private final Node node;
    private final int partition;
    private final Context context;
    private final BatchSender<StateBatch> sender;
    private final BlockingQueue<SignalBatch> signals = new LinkedBlockingQueue<>();

    /**
     * A state whose previous twenty prices were 100 to 110.
     *
     * @param instrument the instrument
     * @param sequence the sequence of its tick
     * @param last its price
     */
    record State(Instrument instrument, long sequence, long last) {}

    /** Returns when the classification group has attached. */
    StateStage(Node node, int partition, int window) {
        this(node, partition, window, 0);
    }

    /** Continues after the batch {@code after}. Returns when the classification group has attached. */
    StateStage(Node node, int partition, int window, long after) {
        this.node = node;
        this.partition = partition;
        this.context = node.vertx().getOrCreateContext();
        node.vertx()
                .eventBus()
                .<SignalBatch>consumer(Stage.SIGNALS.address(partition), message -> signals.add(message.body()))
                .completion()
                .await();
        Promise<Void> attached = Promise.promise();
        sender = onContext(() -> {
            BatchSender<StateBatch> made =
                    new BatchSender<>(node.vertx(), Stage.STATES, partition, 1, after, window, node.clock()::nanos);
            made.drainHandler(attached::tryComplete);
            made.retain(RETAINED);
            return made;
        });
        attached.future().await();
    }

    /** Sends a batch. Without states it only advances the watermark. */
    void send(State... states) {
        send(false, states);
    }

    /** Sends states with which bars close. */
    void sendCloses(State... states) {
        send(true, states);
    }

    private void send(boolean closes, State... states) {
        int stride = LAYOUT.stride();
        long[] records = new long[states.length * stride];
        Arrays.fill(records, StateField.ABSENT);
        int[] instruments = new int[states.length];
        for (int i = 0; i < states.length; i++) {
            instruments[i] = states[i].instrument().id();
            int at = i * stride;
            records[at + StateField.SEQUENCE.ordinal()] = states[i].sequence();
            records[at + StateField.TIME.ordinal()] = WATERMARK;
            records[at + StateField.LAST.ordinal()] = states[i].last();
            records[at + LAYOUT.column(20, LookbackField.MAXIMUM)] = 110;
            records[at + LAYOUT.column(20, LookbackField.MINIMUM)] = 100;
            if (closes) {
                StateDecimals.markClose(records, at);
            }
        }
        onContext(() -> {
            sender.send(WATERMARK, 1, header -> new StateBatch(header, LAYOUT, instruments, records));
            return sender;
        });
    }

    int inFlight() {
        return onContext(sender::inFlight);
    }

    boolean ready() {
        return onContext(sender::ready);
    }

    /** The next batch of signals. */
    SignalBatch signals() throws InterruptedException {
        SignalBatch next = signals.poll(TIMEOUT_SECONDS, TimeUnit.SECONDS);
        if (next == null) {
            throw new AssertionError("no signals received");
        }
        return next;
    }

    /** The number of received batches of signals that {@link #signals} has not returned yet. */
    int waiting() {
        return signals.size();
    }

    SignalBatch query(JsonObject query) {
        return node.vertx()
                .eventBus()
                .<SignalBatch>request(Stage.SIGNALS.query(partition), query)
                .map(reply -> reply.body())
                .await();
    }

    /** The explanation of the signal that the tick with this sequence has caused. */
    JsonObject explain(Instrument instrument, String engine, long sequence) {
        SignalRequest request = new SignalRequest(
                Optional.of(instrument.symbol()),
                Optional.of(engine),
                Optional.of(new Signal.Cause(sequence, WATERMARK)),
                1);
        return node.vertx()
                .eventBus()
                .<JsonObject>request(
                        Stage.SIGNALS.query(partition), request.json().put("op", "explain"))
                .await()
                .body();
    }

    /** Code and message of a rejected query. */
    String rejection(JsonObject query) {
        return node.vertx()
                .eventBus()
                .request(Stage.SIGNALS.query(partition), query)
                .map("answered")
                .recover(failure ->
                        Future.succeededFuture(((ReplyException) failure).failureCode() + " " + failure.getMessage()))
                .await();
    }

    private <T> T onContext(Supplier<T> action) {
        Promise<T> promise = Promise.promise();
        context.runOnContext(ignored -> promise.complete(action.get()));
        return promise.future().await();
    }
}
