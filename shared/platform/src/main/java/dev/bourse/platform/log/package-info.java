/**
 * Partition replay logs and checkpoints in plain Java. The owner writes batches and checkpoints, and its successor
 * resumes from them. The {@code cluster} package handles storage.
 */
@NullMarked
package dev.bourse.platform.log;

import org.jspecify.annotations.NullMarked;
