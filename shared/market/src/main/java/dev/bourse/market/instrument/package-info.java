/**
 * Instruments, their universe, and scaled decimal numbers. Text from files and feeds flows in. Instruments and exact
 * longs flow out.
 */
@NullMarked
package dev.bourse.market.instrument;

import org.jspecify.annotations.NullMarked;
