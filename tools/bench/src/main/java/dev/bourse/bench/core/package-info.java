/**
 * Measures the exchange core with accounts, risk rules and SBE messages on one thread, and the duration of a restart.
 * It compares the core with one that does nothing.
 */
@NullMarked
package dev.bourse.bench.core;

import org.jspecify.annotations.NullMarked;
