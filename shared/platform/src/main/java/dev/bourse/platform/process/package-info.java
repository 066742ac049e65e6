/**
 * Starts and stops child processes for the supervisor, failure suite, benchmarks and tests. Takes a command line and
 * gives access to the running process, its log and its output.
 */
@NullMarked
package dev.bourse.platform.process;

import org.jspecify.annotations.NullMarked;
