/**
 * Runs SQL queries against the history and returns a table, CSV, JSON or Parquet. Queries are read-only and have time,
 * memory and row limits.
 */
@NullMarked
package dev.bourse.history.query;

import org.jspecify.annotations.NullMarked;
