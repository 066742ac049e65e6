/**
 * Moves cash and shares for order reservations, payments, fees, short sales, transfers and allocations. It updates
 * balances and emits the corresponding outputs, but never places, amends or cancels an order.
 */
@NullMarked
package dev.bourse.exchange.core.money;

import org.jspecify.annotations.NullMarked;
