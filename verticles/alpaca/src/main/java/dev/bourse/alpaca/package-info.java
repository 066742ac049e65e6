/** The dialect that is compatible with Alpaca's APIs for trading stocks and for their market data. */
@NullMarked
package dev.bourse.alpaca;

import org.jspecify.annotations.NullMarked;
