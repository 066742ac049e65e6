/**
 * Manages the history files and lists them for queries. Rows are appended to text files, which are converted to daily
 * Parquet files, merged, and deleted after the retention period.
 */
@NullMarked
package dev.bourse.history.storage;

import org.jspecify.annotations.NullMarked;
