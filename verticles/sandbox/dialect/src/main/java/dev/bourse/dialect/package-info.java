/**
 * The extension API for dialects, which emulate other venues' APIs. A dialect implements
 * {@link dev.bourse.dialect.Dialect} and trades through a {@link dev.bourse.dialect.TradingVenue}.
 */
@NullMarked
package dev.bourse.dialect;

import org.jspecify.annotations.NullMarked;
