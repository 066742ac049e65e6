/**
 * Shows whether a market can run for weeks. It runs the default market on a clock whose days are short, samples what
 * the process and its servers use, and plots that.
 */
@NullMarked
package dev.bourse.bench.weeks;

import org.jspecify.annotations.NullMarked;
