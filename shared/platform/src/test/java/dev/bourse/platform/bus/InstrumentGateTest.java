package dev.bourse.platform.bus;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bourse.platform.partition.Partitions;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.junit5.VertxExtension;
import java.time.Duration;
import java.util.HashSet;
import java.util.Set;
import java.util.function.Supplier;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Ticks that arrive before their instrument wait for it, but not forever. */
@ExtendWith(VertxExtension.class)
class InstrumentGateTest {
    private static final Duration LONG = Duration.ofMinutes(5);
    private static final Duration SHORT = Duration.ofMillis(1);

    private Vertx vertx;
    private Context context;
    private final Set<Integer> known = new HashSet<>();
    private final Promise<Void> opened = Promise.promise();

    @BeforeEach
    void start(Vertx vertx) {
        this.vertx = vertx;
        context = vertx.getOrCreateContext();
    }

    @Test
    void aBatchWaitsUntilAllOfItsInstrumentsAreKnown() {
        InstrumentGate gate = gate(LONG);
        known.add(0);
        assertThat(passes(gate, 0, 64, 128)).isFalse();
        known.add(64);
        assertThat(passes(gate, 0, 64, 128)).isFalse();
        known.add(128);
        assertThat(passes(gate, 0, 64, 128)).isTrue();
        assertThat(passes(gate)).isTrue();
    }

    @Test
    void noBatchWaitsForARemovedInstrument() {
        InstrumentGate gate = gate(LONG);
        known.add(0);
        assertThat(passes(gate, 0, 64)).isFalse();
        known.remove(0);
        on(() -> {
            gate.removed(64);
            return true;
        });
        assertThat(passes(gate, 0, 64)).isTrue();
    }

    @Test
    void afterTheGracePeriodNoBatchWaitsForThatInstrument() {
        InstrumentGate gate = gate(SHORT);
        assertThat(passes(gate, 64, 64)).isFalse();
        opened.future().await();
        assertThat(passes(gate, 64, 64)).isTrue();
        assertThat(passes(gate, 64, 128)).isFalse();
    }

    @Test
    void aProcessThatCannotRefreshItsInstrumentsDropsNothing() {
        Promise<Void> requested = Promise.promise();
        InstrumentGate gate = on(() -> new InstrumentGate(
                vertx,
                Partitions.DEFAULT,
                SHORT,
                known::contains,
                () -> {
                    requested.complete();
                    return Promise.<Void>promise().future();
                },
                opened::tryComplete));
        assertThat(passes(gate, 64)).isFalse();

        requested.future().await();

        assertThat(passes(gate, 64)).isFalse();
    }

    private InstrumentGate gate(Duration grace) {
        return on(() -> new InstrumentGate(
                vertx, Partitions.DEFAULT, grace, known::contains, Future::succeededFuture, opened::tryComplete));
    }

    private boolean passes(InstrumentGate gate, int... instruments) {
        return on(() -> gate.passes(instruments.length, i -> instruments[i]));
    }

    private <T> T on(Supplier<T> action) {
        Promise<T> promise = Promise.promise();
        context.runOnContext(ignored -> promise.complete(action.get()));
        return promise.future().await();
    }
}
