package dev.bourse.adapter.data;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

final class BlockPaceTest {
    private static final long MILLI = 1_000_000;

    private final BlockPace pace = new BlockPace(0);
    private long now;
    private int ticks;

    @Test
    void ticksOfAQuietMarketDoNotWait() {
        assertThat(blocks(1_000, 10, 1))
                .filteredOn(size -> size > 0)
                .hasSize(100)
                .containsOnly(1);
    }

    @Test
    void aBusyMarketHasTenBlocksASecondUntilItCalmsDown() {
        blocks(1_000, 1, 2);
        assertThat(blocks(1_000, 1, 2)).hasSize(10).containsOnly(200);

        blocks(1_000, 10, 1);
        assertThat(blocks(1_000, 10, 1)).hasSize(100).containsOnly(1);
    }

    @Test
    void ordersWithoutTradesMoveThePositionTenTimesASecond() {
        assertThat(blocks(1_000, 1, 0)).hasSize(10);
    }

    /** The sizes of the blocks, while a number of ticks arrives at each interval. */
    private List<Integer> blocks(int millis, int intervalMillis, int arriving) {
        List<Integer> sizes = new ArrayList<>();
        for (int milli = 0; milli < millis; milli++, now += MILLI) {
            ticks += milli % intervalMillis == 0 ? arriving : 0;
            if (pace.dueInNanos(ticks, now) <= 0) {
                pace.handedOver(ticks, now);
                sizes.add(ticks);
                ticks = 0;
            }
        }
        return sizes;
    }
}
