/**
 * The vocabulary of Binance's spot API: its operations, parameters, numbers and errors. Texts of a request come in, and
 * checked values or Binance's errors go out.
 */
@NullMarked
package dev.bourse.binance.protocol;

import org.jspecify.annotations.NullMarked;
