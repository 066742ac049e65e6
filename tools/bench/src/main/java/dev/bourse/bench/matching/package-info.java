/**
 * Measures the order book and compares it with that of exchange-core, and with one that does nothing. Commands come
 * from arrays that are filled before the measurement. The results are medians, percentiles and allocated bytes.
 */
@NullMarked
package dev.bourse.bench.matching;

import org.jspecify.annotations.NullMarked;
