/**
 * Metrics, latencies, health checks and logs of a process. Counts and times flow in. Prometheus text, JSON and log
 * lines flow out.
 */
@NullMarked
package dev.bourse.platform.telemetry;

import org.jspecify.annotations.NullMarked;
