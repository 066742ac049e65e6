/** Measures the analysis as a cluster: one process for each group, with a replay log that has one copy. */
@NullMarked
package dev.bourse.bench.cluster;

import org.jspecify.annotations.NullMarked;
