/**
 * The history group. It records ticks, trades and signals in Parquet files, with one directory per day, and serves
 * queries over them.
 */
@NullMarked
package dev.bourse.history;

import org.jspecify.annotations.NullMarked;
