package dev.bourse.crashtest.truth;

import dev.bourse.crashtest.truth.AccountHistory.TrueOrder;
import java.math.BigDecimal;
import java.util.List;
import java.util.function.Predicate;

/**
 * What the program has at stake in one instrument. Everything counts from the start of the run.
 *
 * @param currency the asset in which the instrument is paid
 * @param position bought less sold, less the fees that were paid in this asset
 * @param orders its open orders
 * @param loss paid less received, with fees, less the value of the position at the last price
 * @param dust whether the position is worth less than the smallest order, so that it cannot be closed
 */
public record Exposure(
        String symbol, String currency, BigDecimal position, List<TrueOrder> orders, BigDecimal loss, boolean dust) {

    /** The position with its sign turned so that it is positive in this direction, which is 1 or -1. */
    public BigDecimal held(int direction) {
        return direction > 0 ? position : position.negate();
    }

    /** The open quantity of some of the orders in a direction. */
    public BigDecimal open(int direction, Predicate<TrueOrder> which) {
        return orders.stream()
                .filter(order -> order.direction() == direction && which.test(order))
                .map(TrueOrder::remaining)
                .reduce(BigDecimal.ZERO, BigDecimal::add);
    }

    /** The size of the largest position that it would have if all orders of one side were filled. */
    public BigDecimal worstCase() {
        return held(1).add(open(1, _ -> true)).max(held(-1).add(open(-1, _ -> true)));
    }
}
