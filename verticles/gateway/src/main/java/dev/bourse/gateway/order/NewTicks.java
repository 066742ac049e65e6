package dev.bourse.gateway.order;

import dev.bourse.exchange.matching.TickTable;
import dev.bourse.exchange.state.TickHistory;
import dev.bourse.gateway.model.ListedInstrument;
import dev.bourse.gateway.model.Step;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;

/**
 * The tick table that an operator requests, in the largest unit that can express both the table and all earlier prices.
 *
 * @param divisor the tick divisor after the change
 * @param table in the ticks of that divisor
 */
public record NewTicks(int divisor, TickTable table) {
    private static final String SIZE = "tickSize";
    private static final String TABLE = "tickTable";
    private static final String FROM = "from";

    /** Reads either one tick size or a table. */
    public static NewTicks of(Fields body, ListedInstrument instrument) {
        if (body.has(SIZE) == body.has(TABLE)) {
            throw body.invalid(TABLE, "present if and only if tickSize is absent");
        }
        List<Fields> rows = body.has(SIZE) ? List.of(body) : body.list(TABLE, TickTable.MAX_RANGES, row -> row);
        BigDecimal present = instrument.tick().size();
        BigDecimal unit = present;
        for (Fields row : rows) {
            unit = commonStep(unit, row.decimal(SIZE));
            if (unit.multiply(BigDecimal.valueOf(TickHistory.MAX_DIVISOR / instrument.tickDivisor()))
                            .compareTo(present)
                    < 0) {
                throw row.invalid(
                        SIZE,
                        "a step that divides " + instrument.tick() + " into at most "
                                + TickHistory.MAX_DIVISOR / instrument.tickDivisor()
                                + " parts, or a multiple of such a part");
            }
        }
        return new NewTicks(
                instrument.tickDivisor() * present.divide(unit).intValueExact(), table(rows, new Step(unit)));
    }

    /** Returns the largest number of which both are multiples. */
    static BigDecimal commonStep(BigDecimal one, BigDecimal other) {
        int scale = Math.max(one.scale(), other.scale());
        BigInteger common =
                one.setScale(scale).unscaledValue().gcd(other.setScale(scale).unscaledValue());
        return new BigDecimal(common, scale);
    }

    private static TickTable table(List<Fields> rows, Step tick) {
        List<TickTable.Range> ranges = new ArrayList<>();
        for (Fields row : rows) {
            long step = row.steps(SIZE, tick);
            if (step > Integer.MAX_VALUE) {
                throw row.invalid(SIZE, "at most " + tick.text(Integer.MAX_VALUE));
            }
            ranges.add(new TickTable.Range(row.has(FROM) ? tick.count(FROM, row.value(FROM)) : 0, step));
            if (!new TickTable(ranges).isValid()) {
                throw row.invalid(
                        FROM,
                        ranges.size() == 1
                                ? "0 in the first range"
                                : "a multiple of both this tick size and the previous one,"
                                        + " above the previous range and below 2^31 steps");
            }
        }
        return new TickTable(ranges);
    }
}
