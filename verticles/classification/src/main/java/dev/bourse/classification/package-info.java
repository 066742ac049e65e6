/**
 * The classification group. It runs engines over incoming state batches and emits a signal whenever an instrument
 * changes class. It also serves queries for recent signals.
 */
@NullMarked
package dev.bourse.classification;

import org.jspecify.annotations.NullMarked;
