/** Bars as values, and their sizes. The state group computes bars, and queries, files and the page receive them. */
@NullMarked
package dev.bourse.market.bar;

import org.jspecify.annotations.NullMarked;
