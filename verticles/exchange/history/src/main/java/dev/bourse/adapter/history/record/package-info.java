/** Converts exchange outputs into history rows. */
@NullMarked
package dev.bourse.adapter.history.record;

import org.jspecify.annotations.NullMarked;
