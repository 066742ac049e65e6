package dev.bourse.gateway.backoffice.routing.venue;

import java.math.BigDecimal;

/** The part of an order that goes to one venue, with its limit. */
public record ChildOrder(String venue, BigDecimal quantity, BigDecimal price) {}
