/**
 * Instruments, universes and fixed-point decimals. Parses strings from files and feeds into instruments and exact
 * scaled longs.
 */
@NullMarked
package dev.bourse.market.instrument;

import org.jspecify.annotations.NullMarked;
