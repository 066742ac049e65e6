/**
 * Holds one partition's instrument states, with counters and snapshots. It turns tick batches into state batches,
 * without clocks, threads or frameworks.
 */
@NullMarked
package dev.bourse.state.partition;

import org.jspecify.annotations.NullMarked;
