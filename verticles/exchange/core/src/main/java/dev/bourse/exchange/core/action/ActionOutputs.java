package dev.bourse.exchange.core.action;

import dev.bourse.exchange.core.sequence.OutputNumbering;
import dev.bourse.exchange.core.table.CoreInstrument;
import dev.bourse.exchange.matching.OrderBook;
import dev.bourse.exchange.matching.OrderImage;
import dev.bourse.exchange.order.OrderOptions;
import dev.bourse.exchange.protocol.ActionState;
import dev.bourse.exchange.protocol.Flag;
import dev.bourse.exchange.state.Adjustment;
import dev.bourse.exchange.state.CorporateAction;

/** Writes the outputs about corporate actions as numbered SBE messages. */
final class ActionOutputs {
    private final OutputNumbering numbering;

    ActionOutputs(OutputNumbering numbering) {
        this.numbering = numbering;
    }

    void changed(CorporateAction action) {
        CorporateAction.Terms terms = action.terms();
        numbering.send(numbering
                .begin()
                .actionChanged()
                .actionId(action.id())
                .amount(terms.amount())
                .symbol(terms.symbol())
                .newShares(terms.newShares())
                .oldShares(terms.oldShares())
                .formerSymbol(action.formerSymbol())
                .instrumentId(action.instrument())
                .assetId(action.asset())
                .exDate(action.exDate())
                .kind(terms.kind())
                .state(action.state())
                .renamesAsset(action.renamesAsset() ? Flag.YES : Flag.NO)
                .failure(action.state() == ActionState.FAILED ? action.failure().value() : 0));
    }

    void instrumentAdjusted(long actionId, CoreInstrument instrument, Adjustment adjustment) {
        OrderBook book = instrument.book;
        numbering.send(numbering
                .begin()
                .instrumentAdjusted()
                .actionId(actionId)
                .priceCut(adjustment.priceCut())
                .lastPrice(Math.max(0, book.lastPrice()))
                .marketPrice(Math.max(0, book.guard().market()))
                .referencePrice(Math.max(0, book.guard().reference()))
                .newShares((int) adjustment.newShares())
                .oldShares((int) adjustment.oldShares())
                .instrumentId(instrument.id));
    }

    void orderAdjusted(CorporateAction action, int instrumentId, AdjustedOrder order, long held) {
        OrderImage image = order.image;
        OrderOptions options = order.options;
        numbering.send(numbering
                .begin()
                .orderAdjusted()
                .orderId(image.orderId)
                .actionId(action.id())
                .price(image.price)
                .stopPrice(order.stopPrice())
                .quantity(image.filled + image.remaining())
                .remaining(image.remaining())
                .displayQuantity(image.displayQuantity)
                .held(held)
                .ocoLimitPrice(options.ocoLimitPrice())
                .trailingDistance(options.trailingDistance())
                .takeProfitPrice(options.takeProfitPrice())
                .stopLossPrice(options.stopLossPrice())
                .stopLossLimitPrice(options.stopLossLimitPrice())
                .accountId((int) image.accountId)
                .instrumentId(instrumentId)
                .kind(action.terms().kind())
                .moved(order.hasMoved() ? Flag.YES : Flag.NO));
    }
}
