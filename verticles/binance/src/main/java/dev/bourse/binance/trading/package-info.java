/**
 * Orders and accounts in Binance's terms. Requests become calls of the gateway, and its read model becomes answers and
 * events.
 */
@NullMarked
package dev.bourse.binance.trading;

import org.jspecify.annotations.NullMarked;
