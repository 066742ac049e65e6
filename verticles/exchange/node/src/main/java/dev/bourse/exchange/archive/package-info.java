/**
 * Copies a node's journal and snapshots to an external archive before the node deletes them. From the archive, it can
 * replay any day's commands or restore a node directory.
 */
@NullMarked
package dev.bourse.exchange.archive;

import org.jspecify.annotations.NullMarked;
