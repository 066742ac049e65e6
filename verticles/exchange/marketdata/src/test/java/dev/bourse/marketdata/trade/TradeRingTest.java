package dev.bourse.marketdata.trade;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bourse.marketdata.trade.Trade.Aggressor;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class TradeRingTest {
    private final TradeRing ring = new TradeRing(4);

    /** Ids 10, 20 ... 60 at times 1 to 6. The ring holds the newest four. */
    @BeforeEach
    void trade() {
        for (int i = 1; i <= 6; i++) {
            ring.add(100 + i, 10L * i, i, 1, 1, Aggressor.BUY);
        }
    }

    @Test
    void pagesAfterTheLastIdContainEachTradeOnce() {
        List<Long> seen = new ArrayList<>();
        long after = 30;
        for (List<Long> page = ids(after, 2); !page.isEmpty(); page = ids(after, 2)) {
            seen.addAll(page);
            after = page.getLast();
        }
        assertThat(seen).containsExactly(40L, 50L, 60L);
    }

    @Test
    void aPageCanStartAfterAnUnknownOrOverwrittenId() {
        assertThat(ids(45, 1)).containsExactly(50L);
        assertThat(ids(0, 9)).containsExactly(30L, 40L, 50L, 60L);
        assertThat(ring.after(0, 4, 6, 9)).extracting(Trade::matchId).containsExactly(40L, 50L);
    }

    private List<Long> ids(long after, int limit) {
        return ring.after(after, 0, Long.MAX_VALUE, limit).stream()
                .map(Trade::matchId)
                .toList();
    }
}
