package dev.bourse.data.feed;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bourse.data.tick.LiveTick;
import dev.bourse.data.vendor.ForwardedTicks.Tick;
import dev.bourse.data.vendor.Vendor;
import dev.bourse.market.instrument.Universe;
import dev.bourse.platform.cluster.LocalNode;
import dev.bourse.platform.cluster.Node;
import dev.bourse.platform.partition.Partitions;
import dev.bourse.platform.telemetry.PrometheusTelemetry;
import dev.bourse.platform.time.Clock;
import io.vertx.core.Context;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.eventbus.Message;
import io.vertx.junit5.VertxExtension;
import java.util.Objects;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(VertxExtension.class)
class TickForwarderTest {
    private static final long TIMEOUT_SECONDS = 60;

    private final BlockingQueue<Message<Buffer>> messages = new LinkedBlockingQueue<>();
    private final BlockingQueue<String> events = new LinkedBlockingQueue<>();

    @Test
    void ticksAreSentAgainWhileASilentOwnerCanStillAnswer(Vertx vertx) throws InterruptedException {
        try (PrometheusTelemetry telemetry = new PrometheusTelemetry()) {
            Node node = LocalNode.of("data", vertx, new Partitions(1), Universe.EMPTY, telemetry, Clock.SYSTEM);
            Context context = vertx.getOrCreateContext();
            vertx.eventBus().<Buffer>consumer(TickForwarder.address("tcp", 0), messages::add);
            TickForwarder forwarder = new TickForwarder(node, context, "tcp", (_, _) -> events.add("logged"));
            Tick tick = new Tick(1, new LiveTick(1, 1, 1, 1, 0));

            context.runOnContext(
                    _ -> forwarder.offer(new Vendor("acme", false), 0, tick, verdict -> events.add(verdict.label())));
            Message<Buffer> first = next(messages);
            assertThat(next(messages).body()).isEqualTo(first.body());
            first.reply(Buffer.buffer().appendInt(0));

            assertThat(next(events)).isEqualTo("late");
            assertThat(next(events)).isEqualTo("logged");
        }
    }

    private static <T> T next(BlockingQueue<T> queue) throws InterruptedException {
        return Objects.requireNonNull(queue.poll(TIMEOUT_SECONDS, TimeUnit.SECONDS), "nothing has arrived");
    }
}
