/**
 * This process as a member of the cluster, with Vert.x on Hazelcast. Settings flow in. A
 * {@link dev.bourse.platform.cluster.Node} with partitions, logs and instruments flows out.
 */
@NullMarked
package dev.bourse.platform.cluster;

import org.jspecify.annotations.NullMarked;
