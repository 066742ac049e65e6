/**
 * Replay logs and checkpoints of partitions, in plain Java. Batches and checkpoints of an owner flow in, and the next
 * owner continues from them. The {@code cluster} package stores them in the cluster.
 */
@NullMarked
package dev.bourse.platform.log;

import org.jspecify.annotations.NullMarked;
