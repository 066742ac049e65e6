/**
 * The matching engine, with one order book and matching policy per instrument. An
 * {@link dev.bourse.exchange.matching.OrderBook} executes each command and reports the resulting events synchronously
 * to a {@link dev.bourse.exchange.matching.MatchListener}. It uses no clocks, threads, files or randomness, and stops
 * allocating once its arrays have grown.
 */
@NullMarked
package dev.bourse.exchange.matching;

import org.jspecify.annotations.NullMarked;
