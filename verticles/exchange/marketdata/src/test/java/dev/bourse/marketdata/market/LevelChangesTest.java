package dev.bourse.marketdata.market;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Updates of a book contain only the changed levels. */
class LevelChangesTest {
    private static final long[] EMPTY = {};

    @Test
    void onlyChangedLevelsAreVisitedBestFirst() {
        long[] old = {103, 5, 1, 102, 7, 2, 100, 9, 3};
        long[] fresh = {104, 1, 1, 102, 6, 2, 100, 9, 3, 99, 4, 1};
        assertThat(changes(old, fresh, true))
                .containsExactly(
                        List.of(104L, 1L, 1L), List.of(103L, 0L, 0L), List.of(102L, 6L, 2L), List.of(99L, 4L, 1L));
    }

    @Test
    void theSellSideStartsWithTheLowestPrice() {
        assertThat(changes(new long[] {100, 5, 1, 102, 7, 2}, new long[] {101, 1, 1, 102, 7, 2}, false))
                .containsExactly(List.of(100L, 0L, 0L), List.of(101L, 1L, 1L));
    }

    @Test
    void allLevelsOfAnEmptySideAreNewAndAnEqualSideHasNoChanges() {
        long[] side = {103, 5, 1};
        assertThat(changes(EMPTY, side, true)).containsExactly(List.of(103L, 5L, 1L));
        assertThat(changes(side, side, true)).isEmpty();
        assertThat(changes(side, EMPTY, true)).containsExactly(List.of(103L, 0L, 0L));
    }

    private static List<List<Long>> changes(long[] old, long[] fresh, boolean buy) {
        List<List<Long>> changes = new ArrayList<>();
        LevelChanges.visit(old, fresh, buy, (price, size, orders) -> changes.add(List.of(price, size, orders)));
        return changes;
    }
}
