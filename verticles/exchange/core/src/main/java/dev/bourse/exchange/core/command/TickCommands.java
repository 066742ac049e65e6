package dev.bourse.exchange.core.command;

import dev.bourse.exchange.account.Money;
import dev.bourse.exchange.core.money.OrderMoney;
import dev.bourse.exchange.core.order.Settlement;
import dev.bourse.exchange.core.output.MarginOutputs;
import dev.bourse.exchange.core.sequence.OutputNumbering;
import dev.bourse.exchange.core.table.ContingentOrders;
import dev.bourse.exchange.core.table.CoreInstrument;
import dev.bourse.exchange.core.table.CoreTables;
import dev.bourse.exchange.core.table.OrderRecords;
import dev.bourse.exchange.matching.OrderBook;
import dev.bourse.exchange.matching.OrderImage;
import dev.bourse.exchange.matching.Side;
import dev.bourse.exchange.matching.TickTable;
import dev.bourse.exchange.order.OrderField;
import dev.bourse.exchange.order.OrderOptions;
import dev.bourse.exchange.protocol.CancelReason;
import dev.bourse.exchange.protocol.RejectReason;
import dev.bourse.exchange.protocol.TicksSetEncoder;
import dev.bourse.exchange.state.TickHistory;
import java.util.List;
import org.agrona.collections.IntArrayList;

/**
 * Changes the tick table of an instrument. If its ticks become finer, every price that the core has for it is
 * multiplied by the same factor, so that no decimal price and no held amount changes. Not thread-safe.
 */
public final class TickCommands {
    private final OutputNumbering numbering;
    private final OrderRecords orders;
    private final ContingentOrders contingent;
    private final OrderMoney money;
    private final Settlement settlement;
    private final MarginOutputs marginOutputs;

    public TickCommands(CoreTables tables, OrderMoney money, Settlement settlement, MarginOutputs marginOutputs) {
        this.numbering = tables.numbering;
        this.orders = tables.orders;
        this.contingent = tables.contingent;
        this.money = money;
        this.settlement = settlement;
        this.marginOutputs = marginOutputs;
    }

    /** Returns the reason for a rejection, or NULL_VAL. The table is expressed in the ticks of the new divisor. */
    RejectReason set(CoreInstrument instrument, int divisor, TickTable table) {
        OrderBook book = instrument.book;
        int factor = divisor / instrument.tickDivisor;
        long highest = Math.max(
                book.lastPrice(), Math.max(book.guard().market(), book.guard().reference()));
        if (factor < 1
                || divisor % instrument.tickDivisor != 0
                || divisor > TickHistory.MAX_DIVISOR
                || highest > Money.MAX / factor
                || !table.isValid()) {
            return RejectReason.INVALID_TICKS;
        }
        IntArrayList kept = new IntArrayList();
        IntArrayList unfit = new IntArrayList();
        for (Side side : List.of(Side.BUY, Side.SELL)) {
            book.visitOrders(side, order -> (fits(instrument, order, factor, table) ? kept : unfit).addInt(order.user));
            book.visitWaiting(
                    side, order -> (fits(instrument, order, factor, table) ? kept : unfit).addInt(order.user));
        }
        unfit.forEachInt(order -> settlement.cancel(instrument, order, CancelReason.TICK_SIZE));
        TickTable before = book.grid();
        settlement.book(instrument).setGrid(table, factor);
        instrument.setTicks(instrument.tickHistory.with(
                new TickHistory.Change(numbering.outputNumber + 1, numbering.timestamp, divisor)));
        refine(instrument, kept, factor);
        if (factor != 1) {
            settlement.finalizeTrades(instrument);
        }
        write(instrument, factor, unfit.size(), before);
        kept.forEachInt(order -> settlement.reportFunding(instrument, order));
        if (factor != 1) {
            instrument.mark.convert(price -> Math.min(price, Money.MAX / factor) * factor);
            marginOutputs.marked(instrument);
        }
        return RejectReason.NULL_VAL;
    }

    /** Multiplies the prices that are kept outside the book. */
    private void refine(CoreInstrument instrument, IntArrayList kept, int factor) {
        kept.forEachInt(order -> {
            money.refine(order, factor);
            if (orders.hasOptions(order)) {
                contingent.refine(instrument, order, factor);
            }
        });
    }

    /**
     * Returns whether an order's prices fit the new table. An order whose value would overflow counts as not fitting,
     * so that nobody can block the change.
     */
    private boolean fits(CoreInstrument instrument, OrderImage order, int factor, TickTable table) {
        long maxPrice = Money.MAX / factor / instrument.tickQuoteUnits / (order.filled + order.remaining());
        maxPrice = factor == 1 ? Long.MAX_VALUE : maxPrice;
        boolean fits = fits(orders.price(order.user), maxPrice, factor, table)
                && (order.paused || fits(order.stopPrice, maxPrice, factor, table));
        if (orders.hasOptions(order.user)) {
            OrderOptions options = contingent.get(order.user).options;
            fits &= options.trailingDistance() <= Money.MAX / factor;
            for (OrderField field : OrderField.PRICES_OF_OPTIONS) {
                fits &= fits(options.get(field), maxPrice, factor, table);
            }
        }
        return fits;
    }

    private static boolean fits(long price, long maxPrice, int factor, TickTable table) {
        return price <= maxPrice && table.contains(price * factor);
    }

    private void write(CoreInstrument instrument, int factor, int cancelled, TickTable before) {
        TicksSetEncoder output = numbering
                .begin()
                .ticksSet()
                .instrumentId(instrument.id)
                .tickDivisor(instrument.tickDivisor)
                .factor(factor)
                .orders(cancelled);
        TickTable table = instrument.book.grid();
        for (int row = 0; row < TickTable.MAX_RANGES; row++) {
            output.steps(row, table.stepAt(row)).starts(row, table.startAt(row));
            output.oldSteps(row, before.stepAt(row)).oldStarts(row, before.startAt(row));
        }
        numbering.send(output);
    }
}
