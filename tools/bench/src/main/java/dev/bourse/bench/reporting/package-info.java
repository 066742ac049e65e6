/**
 * Measures reports: how fast executions reach PostgreSQL, and how fast the trade history is. Options flow in, printed
 * figures flow out.
 */
@NullMarked
package dev.bourse.bench.reporting;

import org.jspecify.annotations.NullMarked;
