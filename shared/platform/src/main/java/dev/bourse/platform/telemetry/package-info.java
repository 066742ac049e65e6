/**
 * Metrics, latencies, health checks and logging. Collects counts and timings, and exports them as Prometheus text, JSON
 * and log lines.
 */
@NullMarked
package dev.bourse.platform.telemetry;

import org.jspecify.annotations.NullMarked;
