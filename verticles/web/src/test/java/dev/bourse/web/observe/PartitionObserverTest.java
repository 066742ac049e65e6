package dev.bourse.web.observe;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bourse.market.message.BatchHeader;
import dev.bourse.market.message.SignalBatch;
import dev.bourse.platform.bus.BatchMessageCodec;
import dev.bourse.platform.bus.Observers;
import dev.bourse.platform.bus.Stage;
import dev.bourse.platform.telemetry.Counter;
import dev.bourse.platform.telemetry.PrometheusTelemetry;
import io.vertx.core.Context;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.eventbus.Message;
import io.vertx.core.json.JsonObject;
import io.vertx.junit5.VertxExtension;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** What an observer of the newest state receives and counts. */
@ExtendWith(VertxExtension.class)
class PartitionObserverTest {
    private static final long TIMEOUT_SECONDS = 30;
    private static final long EPOCH = 7;

    private Vertx vertx;
    private Context context;
    private final PrometheusTelemetry telemetry = new PrometheusTelemetry();
    private final Counter gaps = telemetry.counter("batches.gaps", "", "stage", Stage.SIGNALS.wireName());
    private final Counter duplicates = telemetry.counter("batches.duplicate", "", "stage", Stage.SIGNALS.wireName());
    private final BlockingQueue<SignalBatch> live = new LinkedBlockingQueue<>();
    private final BlockingQueue<SignalBatch> latest = new LinkedBlockingQueue<>();
    private Observers<SignalBatch> owner;
    private volatile String address = "";

    @BeforeEach
    void start(Vertx vertx) throws Exception {
        this.vertx = vertx;
        context = vertx.getOrCreateContext();
        owner = new Observers<>(
                vertx.eventBus(), Stage.SIGNALS, 0, EPOCH, 999, () -> 0, telemetry.flow(), since -> batch(2_000));
        BatchMessageCodec.register(vertx.eventBus());
        Promise<Void> started = Promise.promise();
        context.runOnContext(now -> {
            vertx.eventBus().consumer(Stage.SIGNALS.query(0), this::answer);
            new PartitionObserver<SignalBatch>(
                            vertx, Stage.SIGNALS, 0, new JsonObject(), telemetry.flow(), live::add, latest::add)
                    .start()
                    .onComplete(started);
        });
        started.future().await();
        assertThat(next(latest)).isEqualTo(batch(999));
    }

    @AfterEach
    void close() {
        telemetry.close();
    }

    @Test
    void joiningAStreamInTheMiddleIsNoGap() throws Exception {
        context.runOnContext(now -> owner.sent(batch(1_000)));
        assertThat(next(live)).isEqualTo(batch(1_000));
        assertThat(List.of(gaps.count(), duplicates.count())).containsExactly(0L, 0L);
    }

    @Test
    void aMissingBatchIsCountedAndTheNewestStateIsRequested() throws Exception {
        vertx.eventBus().send(address, batch(1_005));
        assertThat(next(live)).isEqualTo(batch(1_005));
        assertThat(next(latest)).isEqualTo(batch(999));
        assertThat(gaps.count()).isEqualTo(1);
    }

    @Test
    void aSlowObserverGetsConflatedDataWithoutAGap() throws Exception {
        context.runOnContext(now -> {
            for (long sequence = 1_000; sequence <= 2_000; sequence++) {
                owner.sent(batch(sequence));
            }
        });
        SignalBatch received = next(live);
        while (received.header().sequence() < 2_000) {
            received = next(live);
        }
        assertThat(gaps.count()).isZero();
        assertThat(telemetry
                        .counter("observers.withheld", "", "stage", "signals")
                        .count())
                .isPositive();
        assertThat(telemetry
                        .counter("observers.made.up", "", "stage", "signals")
                        .count())
                .isEqualTo(1);
    }

    @Test
    void aRepeatedBatchIsDroppedAndCounted() throws Exception {
        vertx.eventBus().send(address, batch(999));
        context.runOnContext(now -> owner.sent(batch(1_000)));
        assertThat(next(live)).isEqualTo(batch(1_000));
        assertThat(duplicates.count()).isEqualTo(1);
    }

    private void answer(Message<JsonObject> query) {
        if (owner.takes(query)) {
            address = query.body().getString("observer");
        } else {
            query.reply(batch(999));
        }
    }

    private static SignalBatch next(BlockingQueue<SignalBatch> queue) throws InterruptedException {
        SignalBatch received = queue.poll(TIMEOUT_SECONDS, TimeUnit.SECONDS);
        assertThat(received).isNotNull();
        return received;
    }

    private static SignalBatch batch(long sequence) {
        return new SignalBatch(new BatchHeader(0, EPOCH, sequence, 0, 0, 0), List.of());
    }
}
