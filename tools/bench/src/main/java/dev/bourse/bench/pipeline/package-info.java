/**
 * Measures feed, state and classification in one process over the event bus, at full speed and at a fixed rate. It
 * compares them with stages that do nothing.
 */
@NullMarked
package dev.bourse.bench.pipeline;

import org.jspecify.annotations.NullMarked;
