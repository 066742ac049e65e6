/**
 * Holds the latest signals and each instrument's latest state. Batches arrive from the cluster thread through a
 * {@code ConflatingBuffer}, and client views read rows, sorted lists and signals from here.
 */
@NullMarked
package dev.bourse.web.market;

import org.jspecify.annotations.NullMarked;
