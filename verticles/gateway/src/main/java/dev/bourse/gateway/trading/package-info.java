/**
 * The calls of a trader: to place, replace and cancel orders, and to read orders, executions and positions. Requests of
 * all protocols flow in. Commands for the exchange and streams of events flow out.
 */
@NullMarked
package dev.bourse.gateway.trading;

import org.jspecify.annotations.NullMarked;
