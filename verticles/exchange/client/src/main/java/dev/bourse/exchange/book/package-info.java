/**
 * The public view of an instrument's order book, including its indicative auction price and its price and quantity
 * decimals. It consumes order events and exposes best prices, price levels and individual orders.
 */
@NullMarked
package dev.bourse.exchange.book;

import org.jspecify.annotations.NullMarked;
