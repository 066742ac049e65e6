/**
 * The interface for dialects, which are APIs that are compatible with those of other venues. A dialect implements
 * {@link dev.bourse.dialect.Dialect}, and gets a {@link dev.bourse.dialect.TradingVenue} to trade on.
 */
@NullMarked
package dev.bourse.dialect;

import org.jspecify.annotations.NullMarked;
