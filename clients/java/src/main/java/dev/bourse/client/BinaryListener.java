package dev.bourse.client;

import dev.bourse.client.protocol.BalanceChangedDecoder;
import dev.bourse.client.protocol.ConfirmedDecoder;
import dev.bourse.client.protocol.InstrumentDescribedDecoder;
import dev.bourse.client.protocol.MarginChangedDecoder;
import dev.bourse.client.protocol.OrderAcceptedDecoder;
import dev.bourse.client.protocol.OrderCancelledDecoder;
import dev.bourse.client.protocol.OrderExecutedDecoder;
import dev.bourse.client.protocol.OrderReplacedDecoder;
import dev.bourse.client.protocol.OrderTriggeredDecoder;
import dev.bourse.client.protocol.PreviewedDecoder;
import dev.bourse.client.protocol.RejectedDecoder;
import dev.bourse.client.protocol.TradeAmendedDecoder;

/**
 * Handles responses and events from the gateway. Callbacks run on the thread that calls {@link BinaryClient#receive}. A
 * decoder is valid only during its callback, so copy any values that you need later.
 */
public interface BinaryListener {

    /** A request was executed. */
    default void onConfirmed(ConfirmedDecoder message) {}

    /** A dry run found that the order would be accepted. */
    default void onPreviewed(PreviewedDecoder message) {}

    /** The gateway returned an instrument's tick size and lot size. */
    default void onDescribed(InstrumentDescribedDecoder message) {}

    /** A request failed. */
    default void onRejected(RejectedDecoder message) {}

    /** A balance changed. Sent only if the subscription includes balances. */
    default void onBalanceChanged(BalanceChangedDecoder message) {}

    /** The credit limit or margin state changed. Sent only if the subscription includes balances. */
    default void onMarginChanged(MarginChangedDecoder message) {}

    /** The exchange accepted an order. */
    default void onAccepted(OrderAcceptedDecoder message) {}

    /** An order was fully or partially filled. */
    default void onExecuted(OrderExecutedDecoder message) {}

    /** An operator busted or corrected a trade. */
    default void onTradeAmended(TradeAmendedDecoder message) {}

    /** An order's price or quantity was modified. */
    default void onReplaced(OrderReplacedDecoder message) {}

    /** An order's remaining quantity was cancelled. */
    default void onCancelled(OrderCancelledDecoder message) {}

    /** A stop order was triggered. */
    default void onTriggered(OrderTriggeredDecoder message) {}
}
