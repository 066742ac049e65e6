/**
 * Runs a cluster on one machine. The supervisor starts, monitors and restarts the planned processes, and prints a line
 * for each event.
 */
@NullMarked
package dev.bourse.cli.supervise;

import org.jspecify.annotations.NullMarked;
