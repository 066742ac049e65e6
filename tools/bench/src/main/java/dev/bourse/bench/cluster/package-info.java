/** Measures an analysis with a process for each group: its frames to browsers, and the change of a large engine. */
@NullMarked
package dev.bourse.bench.cluster;

import org.jspecify.annotations.NullMarked;
