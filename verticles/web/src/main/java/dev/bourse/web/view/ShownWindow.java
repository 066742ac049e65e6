package dev.bourse.web.view;

import dev.bourse.web.market.InstrumentTable;
import dev.bourse.web.market.MarketView;
import dev.bourse.web.market.SortedRows;
import java.util.Arrays;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** A window of a client's view, with the instruments that the client has received for it. */
final class ShownWindow {
    final PageView.Window view;
    /** Null for named rows. */
    final @Nullable SortedRows sorted;

    int[] slots = {};
    int offset = -1;
    int total;
    private long sentOrder = -1;

    ShownWindow(PageView.Window view, @Nullable SortedRows sorted) {
        this.view = view;
        this.sorted = sorted;
    }

    /** Takes over a window of the previous view, so that rows that stay in it are not sent again. */
    void continueFrom(ShownWindow before) {
        slots = before.slots;
        offset = before.view.equals(view) ? before.offset : -1;
        total = before.total;
    }

    /** Whether the window may have moved, or one of its rows has changed after a version. */
    boolean hasNewData(MarketView market, long rowsVersion) {
        if (sentOrder != order()) {
            return true;
        }
        for (int slot : slots) {
            if (market.version(slot) > rowsVersion) {
                return true;
            }
        }
        return false;
    }

    /**
     * Selects the instruments that belong into the window now.
     *
     * @return whether the client must be told
     */
    boolean move(InstrumentTable instruments) {
        if (sentOrder == order()) {
            return false;
        }
        sentOrder = order();
        return switch (view) {
            case PageView.Range range -> {
                SortedRows rows = Objects.requireNonNull(sorted);
                int from = Math.min(range.offset(), rows.count());
                int[] next = new int[Math.min(range.limit(), rows.count() - from)];
                Arrays.setAll(next, place -> rows.slot(from + place));
                yield moveTo(next, from, rows.count());
            }
            case PageView.Named named -> {
                int[] next = named.symbols().stream()
                        .mapToInt(instruments::slot)
                        .filter(slot -> slot >= 0)
                        .distinct()
                        .toArray();
                yield moveTo(next, 0, next.length);
            }
        };
    }

    private boolean moveTo(int[] nextSlots, int nextOffset, int nextTotal) {
        if (offset == nextOffset && total == nextTotal && Arrays.equals(slots, nextSlots)) {
            return false;
        }
        slots = nextSlots;
        offset = nextOffset;
        total = nextTotal;
        return true;
    }

    private long order() {
        return sorted == null ? 0 : sorted.version();
    }
}
