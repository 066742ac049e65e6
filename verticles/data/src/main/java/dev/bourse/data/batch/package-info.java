/**
 * Batches the ticks from feeds, with one batcher per partition. Batches carry gap-free sequence numbers and watermarks.
 * An {@link dev.bourse.data.batch.OverflowPolicy} determines what happens when a partition's queue is full.
 */
@NullMarked
package dev.bourse.data.batch;

import org.jspecify.annotations.NullMarked;
