/**
 * Alpaca's Market Data API for stocks. The public market, its corporate actions and its news flow in, and pages of REST
 * and the messages of streams flow out.
 */
@NullMarked
package dev.bourse.alpaca.market;

import org.jspecify.annotations.NullMarked;
