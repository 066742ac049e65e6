/** Consumes matches and maintains the latest trades and the trading day's statistics. */
@NullMarked
package dev.bourse.marketdata.trade;

import org.jspecify.annotations.NullMarked;
