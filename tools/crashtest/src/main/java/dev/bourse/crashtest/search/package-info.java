/**
 * Plans which faults to inject. It takes the actions seen in the baseline runs and produces a fault script for each
 * seed, starting with the faults most likely to find a bug.
 */
@NullMarked
package dev.bourse.crashtest.search;

import org.jspecify.annotations.NullMarked;
