package dev.bourse.gateway.backoffice.routing.algorithm;

import dev.bourse.admin.access.KeyLimits;
import dev.bourse.gateway.backoffice.routing.venue.RouteRequest;
import java.math.BigDecimal;

/**
 * The properties of a parent order that never change.
 *
 * @param paper whether all executions are simulated
 * @param lot the step of quantities
 */
public record ParentInstruction(
        Owner owner,
        String symbol,
        boolean buy,
        Algorithm algorithm,
        boolean paper,
        BigDecimal lot,
        long start,
        VolumeCurve curve) {
    /**
     * The sender of an order.
     *
     * @param credential the session or key
     * @param clientOrderId empty if there is none
     * @param sequence the newest output of the exchange when the order arrived
     * @param limits those of the key, which apply to each child order
     */
    public record Owner(
            int account, String user, String credential, String clientOrderId, long sequence, KeyLimits limits) {}

    /** How the child orders are executed. */
    public RouteRequest.Mode mode() {
        if (paper) {
            return RouteRequest.Mode.PAPER;
        }
        return algorithm == Algorithm.ICEBERG ? RouteRequest.Mode.RESTING : RouteRequest.Mode.LIVE;
    }
}
