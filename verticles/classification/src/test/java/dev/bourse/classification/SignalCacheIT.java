package dev.bourse.classification;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bourse.market.message.BatchHeader;
import dev.bourse.market.message.Signal;
import dev.bourse.market.message.SignalBatch;
import dev.bourse.platform.cache.CacheSource;
import dev.bourse.platform.cache.CacheUpdate;
import dev.bourse.platform.cluster.TestNode;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Each signal is sent to Redis once, also if its first owner has died before it could do so. */
class SignalCacheIT {
    private static TestNode node;

    @BeforeAll
    static void start() {
        node = TestNode.alone();
    }

    @AfterAll
    static void stop() {
        node.close();
    }

    @Test
    void aNewOwnerSendsWhatTheEarlierOwnerHasNotSent() {
        SignalCache cache = new SignalCache(node.node(), 0, 3);
        cache.addEarlier(List.of(batch(1), batch(2), batch(3)));
        cache.add(batch(4));

        cache.continued(2);

        assertThat(sequences(cache)).containsExactly("3", "4");
    }

    @Test
    void aNewRedisGetsNoOldMessages() {
        SignalCache cache = new SignalCache(node.node(), 0, 3);
        cache.addEarlier(List.of(batch(2), batch(3)));
        cache.add(batch(4));

        cache.continued(CacheSource.BEGINNING);

        assertThat(sequences(cache)).containsExactly("4");
    }

    @Test
    void theOldestMessagesAreDroppedAndCountedIfRedisIsAwayForTooLong() {
        SignalCache cache = new SignalCache(node.node(), 0, 0);
        long before = dropped();
        for (int sequence = 1; sequence <= SignalCache.MAX_MESSAGES + 2; sequence++) {
            cache.add(batch(sequence));
        }

        assertThat(dropped() - before).isEqualTo(2);
        assertThat(sequences(cache)).hasSize(SignalCache.MAX_MESSAGES).startsWith("3");
        assertThat(cache.stored(SignalCache.MAX_MESSAGES + 2)).isFalse();
        assertThat(sequences(cache)).isEmpty();
    }

    /** The sequences of all messages that the next update has. */
    private static List<String> sequences(SignalCache cache) {
        CacheUpdate update = new CacheUpdate();
        cache.write(Long.MAX_VALUE, update);
        return Pattern.compile("\"sequence\":(\\d+)")
                .matcher(update.toString())
                .results()
                .map(match -> match.group(1))
                .toList();
    }

    private static long dropped() {
        return node.telemetry().counter("cache.signals.dropped", "").count();
    }

    private static SignalBatch batch(long sequence) {
        Signal signal = new Signal(
                0, "ACME", new Signal.Source("range", "1"), "NEW_HIGH", 1, new Signal.Cause(sequence, 0), List.of());
        return new SignalBatch(new BatchHeader(0, 1, sequence, 0, 0, 0), List.of(signal));
    }
}
