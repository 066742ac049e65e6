/**
 * Starts and ends other processes, for the supervisor, the failure suite, benchmarks and tests. Command lines flow in.
 * Running processes, their logs and their output flow out.
 */
@NullMarked
package dev.bourse.platform.process;

import org.jspecify.annotations.NullMarked;
