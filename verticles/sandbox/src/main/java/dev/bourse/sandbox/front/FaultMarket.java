package dev.bourse.sandbox.front;

import dev.bourse.dialect.Dialects;
import dev.bourse.dialect.wire.ClientRequest;
import dev.bourse.sandbox.fault.Fault;
import dev.bourse.sandbox.fault.FaultKind;
import dev.bourse.sandbox.fault.TimeJump;
import io.vertx.core.Future;
import java.util.List;
import java.util.Optional;

/** The market's side of faults. Each future completes once the APIs show the effect. */
public interface FaultMarket {
    /** How the client order ids of a person begin, who trades on the same account as the program. */
    String PERSON = "web_";

    /** An open order. Without an id, it is the account's first in the symbol, or in any symbol if that is empty too. */
    record Target(long account, String symbol, String orderId) {
        /** Whether an order of the core is meant. The id can be the core's or that of any dialect. */
        public boolean matches(long owner, long coreId) {
            return owner == account
                    && (orderId.isEmpty()
                            || orderId.equals(String.valueOf(coreId))
                            || Dialects.orderIds(coreId).containsValue(orderId));
        }
    }

    /** Trades a part of an order's open quantity, in at most {@code pieces} trades. False if nothing could trade. */
    Future<Boolean> fill(Target order, int percent, int pieces);

    /**
     * Puts small orders in the way of an order that is about to trade on arrival. Returns their ids, or none if that
     * order will rest.
     */
    Future<List<Long>> offerPieces(ClientRequest order, int percent, int pieces);

    /** Cancels what is left of those orders. False if none of them has traded. */
    Future<Boolean> withdrawPieces(String symbol, List<Long> pieces);

    /** Halts an instrument. False unless it was trading. */
    Future<Boolean> halt(String symbol);

    /** Ends such a halt. */
    Future<?> resume(String symbol);

    /**
     * Moves the market and the clock of its program to where they stand during a fault. Empty if this market has no
     * such jump.
     *
     * @param symbol the instrument that gets the fault's gap, split or dividend
     */
    Future<Optional<TimeJump>> passTime(Fault fault, String symbol);

    /** Moves them on to where they are after the fault. */
    Future<?> endJump(TimeJump jump);

    /** Moves the price of an instrument. Fails if it cannot move. */
    Future<?> jump(String symbol, int percent);

    /**
     * Applies the faults of a script whose trigger is the start, and returns those that have had an effect. Fails with
     * a problem if one of them cannot be applied.
     */
    Future<List<Fault>> givePast(long account, List<Fault> script);

    /**
     * Lets a person or the venue act on an account. If the target does not suit the fault, the account's newest order
     * that does is taken. False if nothing has happened.
     */
    Future<Boolean> actOn(Target target, FaultKind kind);
}
