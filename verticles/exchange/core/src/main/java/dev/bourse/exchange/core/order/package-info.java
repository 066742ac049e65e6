/**
 * What happens to orders in and after their books: the settlement of trades, contingent stops, brackets, exits, margins
 * and mass cancellations. The events of the books flow in, and outputs and further calls of the books flow out.
 */
@NullMarked
package dev.bourse.exchange.core.order;

import org.jspecify.annotations.NullMarked;
