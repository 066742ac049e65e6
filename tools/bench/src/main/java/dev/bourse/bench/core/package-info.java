/**
 * Benchmarks the single-threaded exchange core, including accounts, risk checks and SBE messages, against a no-op
 * baseline. Also measures restart time.
 */
@NullMarked
package dev.bourse.bench.core;

import org.jspecify.annotations.NullMarked;
