/**
 * Decides from the applied ticks when a partition needs a checkpoint, and serializes its state. It uses no clocks,
 * threads or frameworks.
 */
@NullMarked
package dev.bourse.state.checkpoint;

import org.jspecify.annotations.NullMarked;
