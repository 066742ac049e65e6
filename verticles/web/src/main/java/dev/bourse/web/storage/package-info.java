/**
 * Copies chat and news from the cluster's maps to PostgreSQL so that backups include them, and loads them back when the
 * cluster starts empty.
 */
@NullMarked
package dev.bourse.web.storage;

import org.jspecify.annotations.NullMarked;
