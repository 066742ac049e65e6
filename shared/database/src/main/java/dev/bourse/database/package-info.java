/**
 * The connection to PostgreSQL, and the changes of its schema at the start. Settings and SQL flow in, rows flow out.
 */
@NullMarked
package dev.bourse.database;

import org.jspecify.annotations.NullMarked;
