/**
 * The copy of chat and news in PostgreSQL, so that they are in the backup. Changes of the cluster's maps flow in, and
 * stored texts flow back into an empty cluster.
 */
@NullMarked
package dev.bourse.web.storage;

import org.jspecify.annotations.NullMarked;
