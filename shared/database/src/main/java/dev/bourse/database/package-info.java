/**
 * PostgreSQL access. Creates a connection pool from the settings, migrates the schema at startup, and dumps and
 * restores tables for backups.
 */
@NullMarked
package dev.bourse.database;

import org.jspecify.annotations.NullMarked;
