/**
 * Defines the operations, parameters, number formats and errors of Binance's spot API. It parses request strings into
 * validated values, or fails with the error that Binance would return.
 */
@NullMarked
package dev.bourse.binance.protocol;

import org.jspecify.annotations.NullMarked;
