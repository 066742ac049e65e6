/** Runs a trading program against faults, and judges it by the journal. */
@NullMarked
package dev.bourse.crashtest;

import org.jspecify.annotations.NullMarked;
