/**
 * Stores each partition's replay log and checkpoints in the cluster, on disk or both. A new owner reads them to resume
 * after a failover or restart.
 */
@NullMarked
package dev.bourse.platform.cluster.replay;

import org.jspecify.annotations.NullMarked;
