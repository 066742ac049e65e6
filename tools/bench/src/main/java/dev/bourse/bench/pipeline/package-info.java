/**
 * Benchmarks the feed, state and classification stages against no-op stages. They run in one process over the event
 * bus, at full speed and at a fixed rate.
 */
@NullMarked
package dev.bourse.bench.pipeline;

import org.jspecify.annotations.NullMarked;
