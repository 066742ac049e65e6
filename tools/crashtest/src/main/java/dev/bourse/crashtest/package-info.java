/**
 * Crash tests a trading bot. {@link dev.bourse.crashtest.CrashTest} takes a command and seeds, runs the bot against
 * sandboxes with injected faults, and returns the findings. This package manages processes and threads, and its
 * subpackages contain the rules.
 */
@NullMarked
package dev.bourse.crashtest;

import org.jspecify.annotations.NullMarked;
