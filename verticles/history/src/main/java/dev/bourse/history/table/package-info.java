/**
 * Defines the history tables: their columns, their file names, and the SQL that reads and writes them. Given a list of
 * files, it builds a view for each table.
 */
@NullMarked
package dev.bourse.history.table;

import org.jspecify.annotations.NullMarked;
