/** Writes rows to CSV, Parquet or Arrow files through a {@link dev.bourse.files.table.TableWriter}. */
@NullMarked
package dev.bourse.files.table;

import org.jspecify.annotations.NullMarked;
