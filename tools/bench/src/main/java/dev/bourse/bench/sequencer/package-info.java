/**
 * Measures the latency and throughput of commands through client, log, journal and core. It compares the exchange with
 * a service that does nothing.
 */
@NullMarked
package dev.bourse.bench.sequencer;

import org.jspecify.annotations.NullMarked;
