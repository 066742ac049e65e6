package dev.bourse.exchange.book;

import dev.bourse.exchange.matching.TickTable;
import java.math.BigDecimal;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * A tick table in decimal numbers, as the APIs show it.
 *
 * @param unit the price of one tick
 * @param grid the allowed prices in ticks
 */
public record TickSizes(BigDecimal unit, TickTable grid) {
    /** The smallest step of all prices. */
    public BigDecimal smallest() {
        return decimal(grid.smallestStep());
    }

    /** The step at a price, which need not be on the grid. */
    public BigDecimal at(BigDecimal price) {
        long step = grid.lowest();
        for (TickTable.Range range : grid.ranges()) {
            step = decimal(range.from()).compareTo(price) <= 0 ? range.step() : step;
        }
        return decimal(step);
    }

    /** Whether the step depends on the price. */
    public boolean hasRanges() {
        return grid.ranges().size() > 1;
    }

    /** Returns a row with {@code from} and {@code tickSize} for each range. Empty if every tick is allowed. */
    public List<Map<String, Object>> table() {
        return grid.ranges().stream().map(this::row).toList();
    }

    /** The field {@code tickSize}, and {@code tickTable} if the step depends on the price. */
    public Map<String, Object> fields() {
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("tickSize", smallest().toPlainString());
        if (hasRanges()) {
            fields.put("tickTable", table());
        }
        return fields;
    }

    private Map<String, Object> row(TickTable.Range range) {
        Map<String, Object> row = new LinkedHashMap<>();
        row.put("from", decimal(range.from()).toPlainString());
        row.put("tickSize", decimal(range.step()).toPlainString());
        return row;
    }

    private BigDecimal decimal(long ticks) {
        return InstrumentDefinition.plain(unit.multiply(BigDecimal.valueOf(ticks)));
    }
}
