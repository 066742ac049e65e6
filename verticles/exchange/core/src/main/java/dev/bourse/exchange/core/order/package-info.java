/**
 * Handles the order lifecycle after admission: trade settlement, contingent stops, brackets, exits, margin and mass
 * cancels. It reacts to order book events by emitting outputs and making further calls to the books.
 */
@NullMarked
package dev.bourse.exchange.core.order;

import org.jspecify.annotations.NullMarked;
