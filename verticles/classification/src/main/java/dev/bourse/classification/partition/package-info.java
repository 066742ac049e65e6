/**
 * Tracks the current class of each instrument in a partition. It consumes states and emits class changes, without
 * clocks, threads or frameworks.
 */
@NullMarked
package dev.bourse.classification.partition;

import org.jspecify.annotations.NullMarked;
