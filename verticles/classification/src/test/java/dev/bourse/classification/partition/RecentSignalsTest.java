package dev.bourse.classification.partition;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bourse.market.message.Signal;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

class RecentSignalsTest {
    @Test
    @DisplayName("older signals that are added later come first, as far as there is room")
    void olderSignalsAreAddedLater() {
        RecentSignals recent = new RecentSignals(4);
        recent.addAll(signals(4, 5));

        recent.addBefore(signals(1, 2, 3));

        assertThat(recent.newest(10, any -> true)).isEqualTo(signals(2, 3, 4, 5));
    }

    private static List<Signal> signals(long... times) {
        return LongStream.of(times).mapToObj(RecentSignalsTest::signal).toList();
    }

    private static Signal signal(long time) {
        return new Signal(
                1,
                "AAPL",
                new Signal.Source("range", "1"),
                "NEW_HIGH",
                10_000,
                new Signal.Cause(time, time),
                List.of());
    }
}
