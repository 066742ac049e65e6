package dev.bourse.classification.partition;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bourse.market.indicator.BarIndicator;
import dev.bourse.market.indicator.BarInput;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class EngineOfferTest {

    @Test
    void anEngineOverTheIndicatorLimitBlocksNeitherRunningNorLaterOnes() {
        EngineOffer large = offer(1, 30);
        EngineOffer running = offer(2, 40);
        EngineOffer small = offer(3, 24);

        assertThat(EngineOffer.admit(List.of(large, running, small), List.of(running.version()), List.of()))
                .hasSize(64)
                .containsAll(running.barInputs())
                .containsAll(small.barInputs());
    }

    private static EngineOffer offer(int number, int indicators) {
        EngineVersion version =
                new EngineVersion("e" + number, "1", "0".repeat(64), 1, List.of("A"), "", List.of(), number);
        List<BarInput> inputs = IntStream.range(0, indicators)
                .<BarInput>mapToObj(index -> BarIndicator.parse("sma:" + (100 * number + index)))
                .toList();
        return new EngineOffer(version, true, true, inputs);
    }
}
