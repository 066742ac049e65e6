/**
 * Presents orders and accounts in Binance's format. It translates requests into gateway calls, and builds responses and
 * events from the gateway's read model.
 */
@NullMarked
package dev.bourse.binance.trading;

import org.jspecify.annotations.NullMarked;
