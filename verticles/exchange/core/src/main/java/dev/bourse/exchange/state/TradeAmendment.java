package dev.bourse.exchange.state;

import dev.bourse.exchange.protocol.Side;
import dev.bourse.exchange.protocol.TradeAmendedDecoder;
import dev.bourse.exchange.state.ExchangeTrade.Terms;

/**
 * The cancellation or a correction of one side of a trade.
 *
 * @param id number of the output, plus the offset of the timeline
 * @param output number of the output
 * @param time of the amendment, in microseconds since 1970 UTC
 * @param execution id of the execution
 * @param match id of the match
 * @param instrument instrument number
 * @param account the account of this side
 * @param buy whether this side is the buyer
 * @param revision number of this change of the trade, from 1
 * @param terms from now on, {@link Terms#NONE} if the trade is cancelled
 * @param reason what the operator gave
 */
public record TradeAmendment(
        long id,
        long output,
        long time,
        long execution,
        long match,
        int instrument,
        int account,
        boolean buy,
        int revision,
        Terms terms,
        String reason) {

    /** Copies an output. */
    public static TradeAmendment of(TradeAmendedDecoder event) {
        return new TradeAmendment(
                event.amendmentId(),
                event.outputNumber(),
                event.timestamp(),
                event.executionId(),
                event.matchId(),
                event.instrumentId(),
                event.accountId(),
                event.side() == Side.BUY,
                event.revision(),
                new Terms(event.price(), event.quantity(), event.value(), event.fee(), event.baseFee()),
                event.reason());
    }

    /** Returns whether the trade is cancelled. */
    public boolean cancels() {
        return terms.quantity() == 0;
    }
}
