package dev.bourse.gateway.backoffice.routing.algorithm;

import dev.bourse.gateway.backoffice.routing.venue.ChildOrder;
import dev.bourse.gateway.backoffice.routing.venue.FillTotals;
import java.util.List;

/**
 * The child orders of the latest decision, while any of them can still be executed.
 *
 * @param deadline from this time on, venues reject the orders and end those that rest
 * @param sequence an output of the exchange from before the orders were sent
 * @param filledBefore the executions of all earlier slices
 * @param withdrawn whether resting orders have to be cancelled
 */
public record WorkingSlice(
        List<ChildOrder> children, long deadline, long sequence, FillTotals filledBefore, boolean withdrawn) {
    WorkingSlice withdraw() {
        return new WorkingSlice(children, deadline, sequence, filledBefore, true);
    }
}
