/**
 * Starts groups as processes on this machine, for the supervisor, the failure suite, benchmarks and tests. Names and
 * settings flow in. Running processes, with their addresses, health and metrics, flow out.
 */
@NullMarked
package dev.bourse.cli.cluster;

import org.jspecify.annotations.NullMarked;
