/**
 * Pre-trade checks: {@code PriceChecks} for prices, {@code FieldChecks} for other fields, and {@code RiskRules} for
 * account and instrument limits. They take an order and return the first reject reason, if any. This package counts
 * orders and lots, but never changes a balance.
 */
@NullMarked
package dev.bourse.exchange.risk;

import org.jspecify.annotations.NullMarked;
