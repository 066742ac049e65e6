package dev.bourse.gateway.order;

import dev.bourse.exchange.matching.TickTable;
import dev.bourse.exchange.state.TickHistory;
import dev.bourse.gateway.model.ListedInstrument;
import dev.bourse.gateway.model.Step;
import dev.bourse.platform.request.Body;
import dev.bourse.platform.request.Body.TicksTickTableItem;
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

    /** Reads either one tick size or a table. */
    public static NewTicks of(Body.Ticks body, ListedInstrument instrument) {
        if (body.tickSize().isPresent() == body.tickTable().isPresent()) {
            throw body.tickTable().invalid("present if and only if tickSize is absent");
        }
        List<TicksTickTableItem> rows = body.tickSize().isPresent()
                ? List.of(new TicksTickTableItem(body))
                : body.tickTable().list(TicksTickTableItem::new);
        BigDecimal present = instrument.tick().size();
        BigDecimal unit = present;
        for (TicksTickTableItem row : rows) {
            unit = commonStep(unit, row.tickSize().decimal());
            if (unit.multiply(BigDecimal.valueOf(TickHistory.MAX_DIVISOR / instrument.tickDivisor()))
                            .compareTo(present)
                    < 0) {
                throw row.tickSize()
                        .invalid("a step that divides " + instrument.tick() + " into at most "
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

    private static TickTable table(List<TicksTickTableItem> rows, Step tick) {
        List<TickTable.Range> ranges = new ArrayList<>();
        for (TicksTickTableItem row : rows) {
            long step = tick.positiveCount(row.tickSize(), 0);
            if (step > Integer.MAX_VALUE) {
                throw row.tickSize().invalid("at most " + tick.text(Integer.MAX_VALUE));
            }
            ranges.add(new TickTable.Range(row.from().isPresent() ? tick.count(row.from()) : 0, step));
            if (!new TickTable(ranges).isValid()) {
                throw row.from()
                        .invalid(
                                ranges.size() == 1
                                        ? "0 in the first range"
                                        : "a multiple of both this tick size and the previous one,"
                                                + " above the previous range and below 2^31 steps");
            }
        }
        return new TickTable(ranges);
    }
}
