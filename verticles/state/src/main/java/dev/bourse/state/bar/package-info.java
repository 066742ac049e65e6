/**
 * Aggregates ticks into OHLCV bars with trade counts, aligned to a market calendar. Ticks may arrive out of order
 * within the allowed lateness.
 */
@NullMarked
package dev.bourse.state.bar;

import org.jspecify.annotations.NullMarked;
