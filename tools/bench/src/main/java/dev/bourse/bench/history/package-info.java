/** Benchmarks of the history. Generated ticks flow in, processor times and query times flow out. */
@NullMarked
package dev.bourse.bench.history;

import org.jspecify.annotations.NullMarked;
