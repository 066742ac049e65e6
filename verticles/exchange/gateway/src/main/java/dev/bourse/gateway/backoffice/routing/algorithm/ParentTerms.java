package dev.bourse.gateway.backoffice.routing.algorithm;

import java.math.BigDecimal;
import java.util.Optional;

/**
 * The properties of a parent order that can change while it runs.
 *
 * @param quantity including the filled quantity
 * @param interval the time between two slices
 * @param participationBps for POV, the order's share of all volume including its own
 * @param displayQuantity for an iceberg, the size of a slice
 */
public record ParentTerms(
        BigDecimal quantity,
        Optional<BigDecimal> limit,
        long end,
        long interval,
        int participationBps,
        BigDecimal displayQuantity) {}
