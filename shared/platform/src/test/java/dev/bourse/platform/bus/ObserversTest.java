package dev.bourse.platform.bus;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.bourse.market.message.BatchHeader;
import dev.bourse.market.message.SignalBatch;
import dev.bourse.market.message.TickBatch;
import dev.bourse.market.message.TickBatchBuilder;
import dev.bourse.market.message.TickFlags;
import dev.bourse.platform.flow.ObserverWindow;
import io.vertx.core.Context;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.eventbus.Message;
import io.vertx.core.eventbus.ReplyException;
import io.vertx.core.json.JsonObject;
import io.vertx.junit5.VertxExtension;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import java.util.stream.LongStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Observers have a bounded cost, and never slow down the owner or each other. */
@ExtendWith(VertxExtension.class)
class ObserversTest {
    private static final long TIMEOUT_SECONDS = 30;
    private static final long EPOCH = 7;
    private static final int ROWS = 10;
    private static final long MANY = 20_000;

    private Vertx vertx;
    private Context context;
    private final AtomicLong nanos = new AtomicLong(1);
    private final Counts counts = new Counts();
    private final BlockingQueue<Message<TickBatch>> paused = new LinkedBlockingQueue<>();
    private boolean ready = true;
    private Observers<TickBatch> owner;
    private long newest;

    /** The counted events. */
    private static final class Counts implements FlowCounters {
        private final AtomicLong withheld = new AtomicLong();
        private final AtomicLong conflated = new AtomicLong();
        private final AtomicLong removed = new AtomicLong();
        private final AtomicLong rows = new AtomicLong();
        private final AtomicLong stale = new AtomicLong();

        @Override
        public void withheld(Stage stage) {
            withheld.incrementAndGet();
        }

        @Override
        public void conflated(Stage stage) {
            conflated.incrementAndGet();
        }

        @Override
        public void observerRemoved(Stage stage) {
            removed.incrementAndGet();
        }

        @Override
        public void observerRows(Stage stage, int more) {
            rows.addAndGet(more);
        }

        @Override
        public void duplicate(Stage stage) {}

        @Override
        public void staleEpoch(Stage stage) {
            stale.incrementAndGet();
        }

        @Override
        public void gap(Stage stage) {}

        @Override
        public void lost(Stage stage, long batches) {}

        @Override
        public void senderAbsent(Stage stage) {}
    }

    @BeforeEach
    void start(Vertx vertx) {
        this.vertx = vertx;
        context = vertx.getOrCreateContext();
        BatchMessageCodec.register(vertx.eventBus());
        owner = owner(EPOCH, 0);
        on(() -> vertx.eventBus()
                        .<JsonObject>consumer(Stage.TICKS.query(0), message -> owner.takes(message))
                        .completion())
                .await();
        vertx.eventBus().<TickBatch>consumer("paused", paused::add).completion().await();
    }

    @Test
    void aPausedObserverHasOneWindowInFlightAndThenGetsOneBatchForAllMissedOnes() throws Exception {
        assertThat(observe())
                .isEqualTo(new JsonObject().put("epoch", EPOCH).put("sent", 0L).put("last", 0L));
        publish(MANY);

        int window = ObserverWindow.MAX_BATCHES;
        assertThat(sequences(window)).containsExactlyElementsOf(upTo(window));
        assertThat(List.of(counts.rows.get(), counts.withheld.get(), (long) paused.size()))
                .containsExactly((long) window * ROWS, MANY - window, 0L);

        sendOperation("observed", window);
        Message<TickBatch> instead = next();
        assertThat(instead.body()).isEqualTo(batch(EPOCH, MANY, ROWS));
        assertThat(instead.headers().get("since")).isEqualTo(String.valueOf(window));
        assertThat(List.of(counts.rows.get(), counts.conflated.get())).containsExactly((long) ROWS, 1L);

        publish(1);
        assertThat(next().body().header().sequence()).isEqualTo(MANY + 1);
        assertThat(counts.withheld).hasValue(MANY - window);
    }

    @Test
    void rowsLimitTheWindow() throws Exception {
        observe();
        on(() -> {
            for (int sent = 0; sent < 3; sent++) {
                owner.sent(batch(EPOCH, ++newest, 500));
            }
            return newest;
        });
        assertThat(sequences(3)).containsExactly(1L, 2L, 3L);
        publish(1);
        assertThat(List.of(counts.rows.get(), counts.withheld.get())).containsExactly(1_500L, 1L);
    }

    @Test
    void aVeryLargeBatchIsAlwaysConflated() throws Exception {
        observe();
        on(() -> {
            owner.sent(batch(EPOCH, ++newest, 5_000));
            return newest;
        });
        Message<TickBatch> instead = next();
        assertThat(instead.body()).isEqualTo(batch(EPOCH, 1, ROWS));
        assertThat(instead.headers().get("since")).isEqualTo("0");
    }

    @Test
    void anObserverWithoutAcknowledgementsIsRemovedAndCanRegisterAgain() throws Exception {
        observe();
        publish(1);
        nanos.addAndGet(TimeUnit.MILLISECONDS.toNanos(Observers.SILENT_MILLIS));
        publish(1);
        assertThat(sequences(1)).containsExactly(1L);
        assertThat(List.of(counts.removed.get(), counts.rows.get(), (long) paused.size()))
                .containsExactly(1L, 0L, 0L);

        assertThat(observe())
                .isEqualTo(new JsonObject().put("epoch", EPOCH).put("sent", 2L).put("last", 2L));
        publish(1);
        assertThat(sequences(1)).containsExactly(3L);
    }

    @Test
    void aRepeatedRequestCreatesNoSecondWindow() {
        observe();
        publish(MANY);
        for (int again = 0; again < 5; again++) {
            assertThat(observe().getLong("sent")).isEqualTo(ObserverWindow.MAX_BATCHES);
        }
        assertThat(counts.rows).hasValue((long) ObserverWindow.MAX_BATCHES * ROWS);
        assertThat(paused).hasSizeLessThanOrEqualTo(ObserverWindow.MAX_BATCHES);
    }

    @Test
    void anActiveObserverGetsEveryBatchBesideAPausedOne() throws Exception {
        observe();
        BlockingQueue<Long> seen = new LinkedBlockingQueue<>();
        Observation<TickBatch> observation = observation(seen);
        for (int round = 0; round < 40; round++) {
            publish(4);
            for (int i = 0; i < 4; i++) {
                assertThat(seen.poll(TIMEOUT_SECONDS, TimeUnit.SECONDS)).isEqualTo(round * 4L + i + 1);
            }
        }
        assertThat(paused).hasSize(ObserverWindow.MAX_BATCHES);
        on(observation::close).await();
        publish(1);
        assertThat(seen).isEmpty();
    }

    @Test
    void anObserverFollowsANewOwnerAndDropsBatchesOfTheFormerOne() throws Exception {
        BlockingQueue<Long> seen = new LinkedBlockingQueue<>();
        observation(seen);
        publish(2);
        assertThat(List.of(take(seen), take(seen))).containsExactly(1L, 2L);
        Observers<TickBatch> former = owner;
        on(() -> {
            owner = owner(EPOCH + 1, 2);
            owner.announce();
            return owner;
        });
        // Repeated until the successor has this observer.
        for (long sequence = 3; counts.rows.get() < 3 * ROWS || seen.isEmpty(); sequence++) {
            publishAs(former, EPOCH, sequence);
            publishAs(owner, EPOCH + 1, sequence);
        }
        long before = counts.stale.get();
        publishAs(former, EPOCH, 1_000_000);
        publishAs(owner, EPOCH + 1, 1_000_001);
        long sequence = take(seen);
        while (sequence < 1_000_001) {
            sequence = take(seen);
            assertThat(sequence).isNotEqualTo(1_000_000);
        }
        assertThat(counts.stale.get()).isGreaterThan(before);
    }

    @Test
    void observersAreRejectedBeforeTheOwnerIsReadyAndAboveTheLimit() {
        ready = false;
        assertThatThrownBy(this::observe).isInstanceOf(ReplyException.class).hasMessageContaining("not ready yet");
        ready = true;
        for (int number = 0; number < Observers.MAX; number++) {
            ask("observer-" + number);
        }
        assertThatThrownBy(this::observe)
                .isInstanceOf(ReplyException.class)
                .hasMessage("partition 0 already has 256 observers");
        sendOperation("leave", 0, "observer-17");
        assertThat(observe().getLong("epoch")).isEqualTo(EPOCH);
    }

    @Test
    void aSlowObserverOfAPublisherGetsOnlyTheNewestBatch() throws Exception {
        BlockingQueue<Message<SignalBatch>> signals = new LinkedBlockingQueue<>();
        BatchPublisher<SignalBatch> publisher =
                on(() -> new BatchPublisher<>(vertx.eventBus(), Stage.SIGNALS, 0, EPOCH, 4, nanos::get, counts));
        on(() -> vertx.eventBus()
                        .<JsonObject>consumer(
                                Stage.SIGNALS.query(0),
                                message -> publisher.observers().takes(message))
                        .completion())
                .await();
        vertx.eventBus()
                .<SignalBatch>consumer("signals", signals::add)
                .completion()
                .await();
        JsonObject request =
                new JsonObject().put("op", "observe").put("observer", "signals").put("sequence", 4);
        vertx.eventBus().request(Stage.SIGNALS.query(0), request).await();
        int more = ObserverWindow.MAX_BATCHES + 9;
        on(() -> {
            for (int i = 0; i < more; i++) {
                publisher.publish(publisher.number(0, 0, header -> new SignalBatch(header, List.of())));
            }
            return more;
        });
        for (long sequence = 5; sequence < 5 + ObserverWindow.MAX_BATCHES; sequence++) {
            assertThat(take(signals).body().header().sequence()).isEqualTo(sequence);
        }
        vertx.eventBus()
                .send(
                        Stage.SIGNALS.query(0),
                        request.copy().put("op", "observed").put("sequence", 10));
        assertThat(take(signals).body().header().sequence()).isEqualTo(4 + more);
        assertThat(counts.withheld).hasValue(9);
    }

    private Observers<TickBatch> owner(long epoch, long last) {
        return new Observers<>(
                        vertx.eventBus(),
                        Stage.TICKS,
                        0,
                        epoch,
                        last,
                        nanos::get,
                        counts,
                        since -> batch(epoch, newest, ROWS))
                .readyIf(() -> ready);
    }

    private Observation<TickBatch> observation(BlockingQueue<Long> seen) {
        Promise<Void> answered = Promise.promise();
        Observation<TickBatch> observation =
                on(() -> new Observation<TickBatch>(vertx, Stage.TICKS, 0, counts, new Observation.Listener<>() {
                    @Override
                    public void batch(TickBatch batch, long since) {
                        seen.add(batch.header().sequence());
                    }

                    @Override
                    public void answered(long ownersEpoch, long sent, long last) {
                        answered.tryComplete();
                    }
                }));
        answered.future().await();
        return observation;
    }

    private JsonObject observe() {
        return ask("paused");
    }

    private JsonObject ask(String observer) {
        JsonObject request =
                new JsonObject().put("op", "observe").put("observer", observer).put("sequence", 0);
        return vertx.eventBus()
                .<JsonObject>request(Stage.TICKS.query(0), request)
                .await()
                .body();
    }

    private void sendOperation(String op, long sequence) {
        sendOperation(op, sequence, "paused");
    }

    private void sendOperation(String op, long sequence, String observer) {
        vertx.eventBus()
                .send(
                        Stage.TICKS.query(0),
                        new JsonObject().put("op", op).put("observer", observer).put("sequence", sequence));
    }

    private void publish(long batches) {
        on(() -> {
            for (long i = 0; i < batches; i++) {
                owner.sent(batch(EPOCH, ++newest, ROWS));
            }
            return newest;
        });
    }

    private void publishAs(Observers<TickBatch> of, long epoch, long sequence) {
        on(() -> {
            of.sent(batch(epoch, sequence, ROWS));
            return of;
        });
    }

    private static TickBatch batch(long epoch, long sequence, int rows) {
        TickBatchBuilder ticks = new TickBatchBuilder(rows);
        for (int row = 1; row <= rows; row++) {
            ticks.add(7, row, 0, 100, 1, TickFlags.TRADE, 0);
        }
        return ticks.build(new BatchHeader(0, epoch, sequence, 0, 0, 0));
    }

    private Message<TickBatch> next() throws InterruptedException {
        return take(paused);
    }

    private static <T> T take(BlockingQueue<T> queue) throws InterruptedException {
        T taken = queue.poll(TIMEOUT_SECONDS, TimeUnit.SECONDS);
        assertThat(taken).isNotNull();
        return taken;
    }

    private List<Long> sequences(int count) throws InterruptedException {
        List<Long> sequences = new ArrayList<>();
        while (sequences.size() < count) {
            sequences.add(next().body().header().sequence());
        }
        return sequences;
    }

    private static List<Long> upTo(long last) {
        return LongStream.rangeClosed(1, last).boxed().toList();
    }

    private <T> T on(Supplier<T> action) {
        Promise<T> promise = Promise.promise();
        context.runOnContext(ignored -> promise.complete(action.get()));
        return promise.future().await();
    }
}
