/**
 * The crash test of a trading program. {@link dev.bourse.crashtest.CrashTest} takes a command and seeds, runs the
 * program against sandboxes with faults, and returns what it has found. This package has the processes and threads, and
 * those below it have the rules.
 */
@NullMarked
package dev.bourse.crashtest;

import org.jspecify.annotations.NullMarked;
