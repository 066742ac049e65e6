/** The Binance dialect, which is compatible with Binance's spot API. */
@NullMarked
package dev.bourse.binance;

import org.jspecify.annotations.NullMarked;
