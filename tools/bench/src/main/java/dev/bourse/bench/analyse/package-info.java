/** Runs {@code analyse} on generated trades and reports throughput and memory use. */
@NullMarked
package dev.bourse.bench.analyse;

import org.jspecify.annotations.NullMarked;
