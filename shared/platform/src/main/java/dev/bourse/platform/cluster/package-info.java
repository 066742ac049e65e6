/**
 * Joins this process to the cluster, using Vert.x on Hazelcast. Takes the settings and returns a
 * {@link dev.bourse.platform.cluster.Node}, which gives access to partitions, logs and instruments.
 */
@NullMarked
package dev.bourse.platform.cluster;

import org.jspecify.annotations.NullMarked;
