/**
 * Tables in the files that other programs use. Rows flow into a {@link dev.bourse.tables.TableWriter}, and CSV, Parquet
 * or Arrow flows out. {@link dev.bourse.tables.DuckDb} opens the database that reads and converts such files.
 */
@NullMarked
package dev.bourse.tables;

import org.jspecify.annotations.NullMarked;
