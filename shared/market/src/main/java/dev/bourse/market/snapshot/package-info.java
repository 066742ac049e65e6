/**
 * Saves and loads state with one piece of code for both directions. A class passes its fields through a
 * {@link dev.bourse.market.snapshot.Snapshot}, which either writes them or replaces them with stored ones. Subclasses
 * of the snapshot decide how numbers become bytes.
 */
@NullMarked
package dev.bourse.market.snapshot;

import org.jspecify.annotations.NullMarked;
