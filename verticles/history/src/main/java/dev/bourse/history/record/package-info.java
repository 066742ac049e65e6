/** Converts ticks and signals into history rows, written as text with exact decimals. */
@NullMarked
package dev.bourse.history.record;

import org.jspecify.annotations.NullMarked;
