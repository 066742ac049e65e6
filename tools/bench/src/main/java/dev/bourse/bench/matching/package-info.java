/**
 * Benchmarks the order book against exchange-core and a no-op baseline, using preloaded commands. Reports medians,
 * percentiles and allocated bytes.
 */
@NullMarked
package dev.bourse.bench.matching;

import org.jspecify.annotations.NullMarked;
