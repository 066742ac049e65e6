/**
 * Checks that a market can run for weeks. Runs the default market with shortened days, and plots the resource usage of
 * the process and its servers.
 */
@NullMarked
package dev.bourse.bench.weeks;

import org.jspecify.annotations.NullMarked;
