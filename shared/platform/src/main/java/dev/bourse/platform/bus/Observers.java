package dev.bourse.platform.bus;

import dev.bourse.market.message.Batch;
import dev.bourse.platform.flow.ObserverWindow;
import io.vertx.core.eventbus.DeliveryOptions;
import io.vertx.core.eventbus.EventBus;
import io.vertx.core.eventbus.Message;
import io.vertx.core.json.JsonObject;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.function.LongFunction;
import java.util.function.LongSupplier;

/**
 * The observers of one partition's batches. The owner never waits for them. Each has a bounded number of rows in
 * flight, see {@link ObserverWindow}. While its window is full, an observer gets no batches. Later it gets one batch
 * that replaces all that it missed, if the stage can create one. Otherwise it gets the newest batch and reads the
 * others from the stage's log. An observer that does not acknowledge batches for {@link #SILENT_MILLIS} is removed, and
 * may register again. Used on one context.
 */
public final class Observers<B extends Batch> {
    /** Failure code of an owner that is not up to date yet. Repeat the request later. */
    public static final int NOT_READY = 503;

    /** Operation of an observer's request at the stage's query address. */
    static final String OBSERVE = "observe";
    /** Operation of an observer's acknowledgement. */
    static final String OBSERVED = "observed";
    /** Operation of an observer that ends. */
    static final String LEAVE = "leave";
    /** Header of a batch that replaces all batches after this sequence. */
    static final String SINCE = "since";

    /** Maximum number of observers of a partition. */
    static final int MAX = 256;

    /** Time without an acknowledgement after which an observer is removed. */
    static final long SILENT_MILLIS = 10_000;

    /** Batches with more rows are always conflated. */
    private static final int LARGE = ObserverWindow.MAX_ROWS / 2;

    private static final int TOO_MANY = 429;

    private static final long NANOS_IN_MILLI = 1_000_000;

    private final EventBus bus;
    private final Stage stage;
    private final int partition;
    private final long epoch;
    private final LongSupplier clockNanos;
    private final FlowCounters counters;
    private final LongFunction<B> conflate;
    private final Map<String, ObserverWindow> windows = new LinkedHashMap<>();
    private BooleanSupplier ready = () -> true;
    private long newest;
    private int rows;

    /**
     * Starts without observers.
     *
     * @param newest sequence of the newest batch
     * @param clockNanos nanoseconds since 1970
     * @param conflate creates the batch that replaces all batches after a sequence
     */
    public Observers(
            EventBus bus,
            Stage stage,
            int partition,
            long epoch,
            long newest,
            LongSupplier clockNanos,
            FlowCounters counters,
            LongFunction<B> conflate) {
        this.bus = bus;
        this.stage = stage;
        this.partition = partition;
        this.epoch = epoch;
        this.newest = newest;
        this.clockNanos = clockNanos;
        this.counters = counters;
        this.conflate = conflate;
    }

    /** Sets whether observers may register. If not, their requests fail and they retry. By default they may. */
    public Observers<B> readyIf(BooleanSupplier check) {
        ready = check;
        return this;
    }

    /** Handles an observer's message at the stage's query address. Returns false for any other message. */
    public boolean takes(Message<JsonObject> message) {
        JsonObject body = message.body();
        switch (body.getValue("op") instanceof String op ? op : "") {
            case OBSERVE -> observe(message, body.getString("observer"), body.getLong("sequence"));
            case OBSERVED -> {
                String observer = body.getString("observer");
                ObserverWindow window = windows.get(observer);
                if (window != null) {
                    acknowledged(observer, window, body.getLong("sequence"));
                }
            }
            case LEAVE -> windows.remove(body.getString("observer"));
            default -> {
                return false;
            }
        }
        updateRows();
        return true;
    }

    /** Announces this owner, so that observers of an earlier owner register here. */
    public void announce() {
        bus.publish(
                stage.sender(partition), new JsonObject().put("epoch", epoch).put("last", newest));
    }

    /** Sends a new batch to all observers with room in their window. */
    public void sent(B batch) {
        newest = batch.header().sequence();
        if (windows.isEmpty()) {
            return;
        }
        long now = millis();
        Iterator<Map.Entry<String, ObserverWindow>> all = windows.entrySet().iterator();
        while (all.hasNext()) {
            Map.Entry<String, ObserverWindow> observer = all.next();
            ObserverWindow window = observer.getValue();
            if (window.silentFor(SILENT_MILLIS, now)) {
                all.remove();
                counters.observerRemoved(stage);
            } else {
                offer(observer.getKey(), window, batch);
            }
        }
        updateRows();
    }

    /** Removes all observers. They register with the next owner. */
    public void close() {
        windows.clear();
        updateRows();
    }

    private void observe(Message<JsonObject> message, String observer, long sequence) {
        if (!ready.getAsBoolean()) {
            message.fail(NOT_READY, "partition " + partition + " is not ready yet, retry later");
            return;
        }
        ObserverWindow window = windows.get(observer);
        if (window == null) {
            if (windows.size() == MAX) {
                message.fail(TOO_MANY, "partition " + partition + " already has " + MAX + " observers");
                return;
            }
            window = new ObserverWindow(newest, millis());
            windows.put(observer, window);
        }
        // Batches sent before this reply have either arrived by then or are lost. The observer reports the last one
        // that it has.
        message.reply(
                new JsonObject().put("epoch", epoch).put("sent", window.last()).put("last", newest));
        acknowledged(observer, window, sequence);
    }

    private void acknowledged(String observer, ObserverWindow window, long sequence) {
        window.acknowledged(sequence, millis());
        if (window.behind() && window.hasRoom()) {
            sendConflated(observer, window);
        }
    }

    private void offer(String observer, ObserverWindow window, B batch) {
        if (!window.hasRoom()) {
            window.withhold();
            counters.withheld(stage);
        } else if (window.behind() || batch.size() > LARGE) {
            sendConflated(observer, window);
        } else {
            window.sent(newest, batch.size());
            bus.send(observer, batch);
        }
    }

    private void sendConflated(String observer, ObserverWindow window) {
        B batch = conflate.apply(window.last());
        DeliveryOptions options = new DeliveryOptions().addHeader(SINCE, String.valueOf(window.last()));
        window.sent(newest, batch.size());
        counters.conflated(stage);
        bus.send(observer, batch, options);
    }

    private void updateRows() {
        int all = 0;
        for (ObserverWindow window : windows.values()) {
            all += window.rows();
        }
        counters.observerRows(stage, all - rows);
        rows = all;
    }

    private long millis() {
        return clockNanos.getAsLong() / NANOS_IN_MILLI;
    }
}
