/**
 * Saves and loads state with a single method for both directions. A class passes its fields through a
 * {@link dev.bourse.market.snapshot.Snapshot}, which either writes them or returns the stored values. Subclasses define
 * the binary encoding.
 */
@NullMarked
package dev.bourse.market.snapshot;

import org.jspecify.annotations.NullMarked;
