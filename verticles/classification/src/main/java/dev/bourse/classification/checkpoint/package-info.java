/**
 * Serializes the classes and signals that a partition's next owner needs after a failover. It uses no clocks, threads
 * or frameworks.
 */
@NullMarked
package dev.bourse.classification.checkpoint;

import org.jspecify.annotations.NullMarked;
