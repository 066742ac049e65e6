/**
 * Runs a cluster on one machine. A plan of processes flows in. The supervisor starts, monitors and restarts the
 * processes, and prints events as lines of text.
 */
@NullMarked
package dev.bourse.cli.supervise;

import org.jspecify.annotations.NullMarked;
