/** Escapes untrusted strings as CSV cells, so that a spreadsheet displays them instead of running them as formulas. */
@NullMarked
package dev.bourse.market.csv;

import org.jspecify.annotations.NullMarked;
