/**
 * Analyses recorded files without a cluster, using the same state and classification code as the live pipeline. Writes
 * tables of bars, states and signals, which do not depend on the number of partitions.
 */
@NullMarked
package dev.bourse.cli.analyse;

import org.jspecify.annotations.NullMarked;
