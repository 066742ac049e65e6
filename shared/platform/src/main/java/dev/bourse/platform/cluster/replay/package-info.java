/**
 * The replay logs and checkpoints from which a new owner continues the work of a partition. Batches and checkpoints
 * flow in, and are kept in the cluster, on the disk or both. They flow out again after a failover or a restart.
 */
@NullMarked
package dev.bourse.platform.cluster.replay;

import org.jspecify.annotations.NullMarked;
