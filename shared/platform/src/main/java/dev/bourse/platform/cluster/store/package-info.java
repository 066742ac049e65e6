/**
 * Durable storage on the members' disks. Partition owners write logs and checkpoints to it, and their successors either
 * read everything that was acknowledged or wait. {@link dev.bourse.platform.cluster.store.ClusterStore} is the entry
 * point, and decision record 12 explains the protocol.
 */
@NullMarked
package dev.bourse.platform.cluster.store;

import org.jspecify.annotations.NullMarked;
