/**
 * The PostgreSQL implementation of the stores. Changes flow in from this process, and back out to every process that
 * shares the database.
 */
@NullMarked
package dev.bourse.admin.store.database;

import org.jspecify.annotations.NullMarked;
