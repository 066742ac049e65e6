/**
 * Moves money and shares: what orders hold and pay, fees, what short sellers owe, transfers and allocations. Amounts
 * flow in, and changed balances and their outputs flow out. Nothing here places, changes or cancels an order.
 */
@NullMarked
package dev.bourse.exchange.core.money;

import org.jspecify.annotations.NullMarked;
