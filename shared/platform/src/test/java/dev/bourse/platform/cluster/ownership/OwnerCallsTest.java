package dev.bourse.platform.cluster.ownership;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.junit5.VertxExtension;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Calls of a partition owner never overlap. */
@ExtendWith(VertxExtension.class)
class OwnerCallsTest {
    private static final int PARTITION = 3;
    private static final int OTHER = 4;

    private Context context;
    private final Promise<Void> drained = Promise.promise();
    private final List<String> calls = Collections.synchronizedList(new ArrayList<>());
    private final AtomicInteger overdue = new AtomicInteger();
    private final PartitionOwner owner = new PartitionOwner() {
        @Override
        public Future<Void> acquire(int partition, long epoch) {
            calls.add("acquire " + partition + " in " + epoch);
            return Future.succeededFuture();
        }

        @Override
        public Future<Void> release(int partition) {
            calls.add("release " + partition);
            return drained.future();
        }
    };
    private OwnerCalls ownerCalls;

    @BeforeEach
    void start(Vertx vertx) {
        context = vertx.getOrCreateContext();
        ownerCalls = new OwnerCalls(vertx, context, "data", owner, Duration.ofMillis(1), overdue::incrementAndGet);
    }

    /** Its end would undo the start of the next ownership. */
    @Test
    void aPartitionIsNotAcquiredBeforeItsLastReleaseHasFinished() {
        onContext(() -> ownerCalls.release(PARTITION)).await();
        Future<Void> again = onContext(() -> ownerCalls.acquire(PARTITION, 7));
        onContext(() -> ownerCalls.acquire(OTHER, 8)).await();

        assertThat(overdue).hasValue(1);
        assertThat(calls).containsExactly("release 3", "acquire 4 in 8");
        drained.complete();
        again.await();
        assertThat(calls).containsExactly("release 3", "acquire 4 in 8", "acquire 3 in 7");
    }

    @Test
    void aFailedReleaseHasFinished() {
        drained.fail("no answer");

        onContext(() -> ownerCalls.release(PARTITION)).await();
        onContext(() -> ownerCalls.acquire(PARTITION, 7)).await();

        assertThat(calls).containsExactly("release 3", "acquire 3 in 7");
    }

    private Future<Void> onContext(Supplier<Future<Void>> call) {
        Promise<Void> promise = Promise.promise();
        context.runOnContext(run -> call.get().onComplete(promise));
        return promise.future();
    }
}
