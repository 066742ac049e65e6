/**
 * The core's tables: instruments, markets, open orders, exits, transfers and client-assigned IDs. Higher layers read
 * and update them. A table keeps its records consistent, but never emits outputs or calls an order book.
 */
@NullMarked
package dev.bourse.exchange.core.table;

import org.jspecify.annotations.NullMarked;
