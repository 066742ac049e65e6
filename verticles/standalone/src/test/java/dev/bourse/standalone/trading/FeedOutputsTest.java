package dev.bourse.standalone.trading;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.bourse.exchange.output.FollowedOutputs;
import dev.bourse.exchange.output.NumberedOutputConsumer;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.List;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** The outputs for the feed can be stopped before the exchange's node. */
class FeedOutputsTest {
    private final List<String> events = new ArrayList<>();
    private final FeedOutputs outputs = new FeedOutputs(Recorded::new);

    private final class Recorded implements FollowedOutputs {
        private long next;

        Recorded(long from) {
            if (from == 0) {
                throw new IllegalStateException("not connected");
            }
            next = from;
            events.add("open from " + from);
        }

        @Override
        public int poll(NumberedOutputConsumer consumer) {
            consumer.onOutput(next++, new UnsafeBuffer(0, 0), 0, 0);
            return 1;
        }

        @Override
        public long time() {
            return 77;
        }

        @Override
        public String state() {
            return "reads";
        }

        @Override
        public void close() {
            events.add("closed");
        }
    }

    @Test
    @DisplayName("An open subscription is closed at its next poll. Only then the stop is complete")
    void closesOpenSubscriptions() {
        FollowedOutputs subscription = outputs.open(5);
        subscription.poll((number, buffer, offset, length) -> events.add("output " + number));
        assertThat(List.of(subscription.time(), subscription.state())).containsExactly(77L, "reads");
        Future<Void> end = outputs.end();
        assertThat(end.isComplete()).isFalse();
        assertThat(subscription.poll((number, buffer, offset, length) -> events.add("output " + number)))
                .isZero();
        assertThat(end.succeeded()).isTrue();
        subscription.close();
        assertThat(events).containsExactly("open from 5", "output 5", "closed");
    }

    @Test
    @DisplayName("Closed and failed subscriptions do not delay the stop, and later ones receive no outputs")
    void laterSubscriptionsReceiveNothing() {
        outputs.open(1).close();
        assertThatThrownBy(() -> outputs.open(0)).hasMessage("not connected");
        assertThat(outputs.end().succeeded()).isTrue();
        FollowedOutputs late = outputs.open(9);
        assertThat(late.poll((number, buffer, offset, length) -> events.add("output " + number)))
                .isZero();
        assertThat(late.state()).isEqualTo("the in-process exchange is stopping");
        assertThat(events).containsExactly("open from 1", "closed");
    }
}
