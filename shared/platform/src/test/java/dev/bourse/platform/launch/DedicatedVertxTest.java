package dev.bourse.platform.launch;

import static dev.bourse.platform.cluster.TestNode.await;
import static org.junit.jupiter.api.Assertions.assertSame;

import io.vertx.core.Vertx;
import java.util.Objects;
import org.junit.jupiter.api.Test;

class DedicatedVertxTest {
    @Test
    void aVertxThatIsStartedOnAnotherEventLoopUsesItsOwn() {
        Vertx cluster = Vertx.vertx();
        Vertx own = await(cluster.timer(1).map(onLoop -> DedicatedVertx.start(1)));
        try {
            Vertx runsOn = await(own.timer(1)
                    .map(onLoop ->
                            Objects.requireNonNull(Vertx.currentContext()).owner()));
            assertSame(own, runsOn);
        } finally {
            await(own.close());
            await(cluster.close());
        }
    }
}
