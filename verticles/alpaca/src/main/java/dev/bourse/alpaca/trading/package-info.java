/**
 * Alpaca's Trading API. Requests flow in, and become calls of the interface for dialects. The events of an account flow
 * into its {@code Blotter}, from which both the answers and the stream are written.
 */
@NullMarked
package dev.bourse.alpaca.trading;

import org.jspecify.annotations.NullMarked;
