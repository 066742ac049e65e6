/**
 * Implements Alpaca's Market Data API for stocks. It serves public market data, corporate actions and news as paginated
 * REST responses and stream messages.
 */
@NullMarked
package dev.bourse.alpaca.market;

import org.jspecify.annotations.NullMarked;
