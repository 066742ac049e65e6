/**
 * Starts verticle groups as local processes for the supervisor, failure suite, benchmarks and tests. Takes group names
 * and settings, and exposes each process's addresses, health and metrics.
 */
@NullMarked
package dev.bourse.cli.cluster;

import org.jspecify.annotations.NullMarked;
