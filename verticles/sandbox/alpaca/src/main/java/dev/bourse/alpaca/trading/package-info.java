/**
 * Implements Alpaca's Trading API by translating requests into calls to the dialect API. Each account's events feed a
 * {@code Blotter}, which backs both the REST responses and the update stream.
 */
@NullMarked
package dev.bourse.alpaca.trading;

import org.jspecify.annotations.NullMarked;
