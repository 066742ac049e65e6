/**
 * The failure suite, which kills, pauses, disconnects and replaces real processes under load. Runs each scenario and
 * compares its results with the expected results.
 */
@NullMarked
package dev.bourse.chaos;

import org.jspecify.annotations.NullMarked;
