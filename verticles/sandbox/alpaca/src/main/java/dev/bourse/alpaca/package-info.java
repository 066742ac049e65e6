/** The Alpaca dialect, which is compatible with Alpaca's stock trading and market data APIs. */
@NullMarked
package dev.bourse.alpaca;

import org.jspecify.annotations.NullMarked;
