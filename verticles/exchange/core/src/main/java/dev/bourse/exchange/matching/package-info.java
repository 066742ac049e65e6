/**
 * The matching engine, with one order book per instrument and its matching policy. Commands flow into an
 * {@link dev.bourse.exchange.matching.OrderBook}, and the events of a
 * {@link dev.bourse.exchange.matching.MatchListener} flow out before the command returns. The package has no clock,
 * thread, file or random source, and allocates nothing once its arrays have grown.
 */
@NullMarked
package dev.bourse.exchange.matching;

import org.jspecify.annotations.NullMarked;
