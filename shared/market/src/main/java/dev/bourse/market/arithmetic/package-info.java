/** Exact arithmetic beyond 64 bits: sums of products, their averages, and division. It rarely allocates. */
@NullMarked
package dev.bourse.market.arithmetic;

import org.jspecify.annotations.NullMarked;
