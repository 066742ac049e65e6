/**
 * Tables in the files that other programs use. Rows flow into a {@link dev.bourse.files.table.TableWriter}, and CSV,
 * Parquet or Arrow flows out.
 */
@NullMarked
package dev.bourse.files.table;

import org.jspecify.annotations.NullMarked;
