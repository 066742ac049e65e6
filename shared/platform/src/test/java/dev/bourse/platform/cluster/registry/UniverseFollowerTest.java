package dev.bourse.platform.cluster.registry;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bourse.market.instrument.Instrument;
import dev.bourse.market.instrument.InstrumentChange;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.junit5.VertxExtension;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Combines bursts of instrument changes. */
@ExtendWith(VertxExtension.class)
class UniverseFollowerTest {
    private static final Instrument A = new Instrument(3, "A", 2, 0, 1, 1, 0);

    private Context context;

    @BeforeEach
    void start(Vertx vertx) {
        context = vertx.getOrCreateContext();
    }

    /** Otherwise, the caller that added the instrument would wait forever. */
    @Test
    void aBurstThatAddsAndRemovesAnInstrumentSettles() {
        UniverseFollower follower = new UniverseFollower(context, (changes, universe) -> {});
        Promise<Future<Void>> known = Promise.promise();
        context.runOnContext(now -> {
            follower.take(new InstrumentChange.Added(A));
            follower.take(new InstrumentChange.Removed(A));
            known.complete(follower.settled());
        });

        known.future().await().await();
        assertThat(follower.universe().instruments()).isEmpty();
    }
}
