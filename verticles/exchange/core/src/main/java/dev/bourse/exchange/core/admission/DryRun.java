package dev.bourse.exchange.core.admission;

import dev.bourse.exchange.account.Accounts;
import dev.bourse.exchange.core.money.Fees;
import dev.bourse.exchange.core.order.ProtocolReasons;
import dev.bourse.exchange.core.output.OptionOutputs;
import dev.bourse.exchange.core.table.CoreInstrument;
import dev.bourse.exchange.core.table.CoreTables;
import dev.bourse.exchange.matching.BookPreview;
import dev.bourse.exchange.matching.OrderRequest;
import dev.bourse.exchange.matching.OrderType;
import dev.bourse.exchange.matching.Side;
import dev.bourse.exchange.matching.SweepEstimate;
import dev.bourse.exchange.protocol.RejectReason;

/**
 * Reports what an admitted order would do, and changes nothing. Its request only sees displayed quantity, so neither
 * the verdict nor the fills reveal iceberg orders. Not thread-safe.
 */
public final class DryRun {
    private static final int LEVELS = 10;

    private final Accounts accounts;
    private final Fees fees;

    private final OptionOutputs outputs;
    private final SweepEstimate trades = new SweepEstimate(LEVELS);
    private final SweepEstimate noTrades = new SweepEstimate();

    public DryRun(CoreTables tables, Fees fees) {
        this.accounts = tables.accounts;
        this.fees = fees;
        outputs = new OptionOutputs(tables.numbering);
    }

    /** Returns why the book would reject the order, or NULL_VAL after it has written the outputs. */
    RejectReason run(CoreInstrument instrument, OrderRequest request, long held, long margin) {
        BookPreview book = instrument.book.preview();
        RejectReason reason = ProtocolReasons.of(book.check(request));
        if (reason != RejectReason.NULL_VAL) {
            return reason;
        }
        boolean waits = book.waits(request);
        SweepEstimate estimate = waits ? noTrades : trades;
        if (!waits) {
            book.estimate(request, estimate);
        }
        for (int i = 0; i < estimate.levels; i++) {
            outputs.fillPreviewed(estimate.prices[i], estimate.quantities[i]);
        }
        boolean staysOpen =
                waits || (request.timeInForce.rests() && request.type != OrderType.STOP && !estimate.cancelsRest);
        long value = instrument.roundUp(estimate.value * instrument.tickQuoteUnits);
        int account = accounts.find((int) request.accountId);
        outputs.send(outputs.preview()
                .quantity(request.quantity)
                .filled(estimate.quantity)
                .remaining(staysOpen ? request.quantity - estimate.quantity : 0)
                .value(value)
                .fee(fees.preview(account, instrument, request.side == Side.BUY, value, estimate.quantity))
                .baseFee(request.side == Side.BUY ? fees.previewInBase(account, instrument, estimate.quantity) : 0)
                .held(held)
                .margin(margin));
        return RejectReason.NULL_VAL;
    }
}
