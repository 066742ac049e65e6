/**
 * Analyses a recorded file without a cluster, with the same state and classification engines as the groups. A file
 * flows in. Bars, states and signals flow out as CSV, and the number of partitions does not change them.
 */
@NullMarked
package dev.bourse.cli.analyse;

import org.jspecify.annotations.NullMarked;
