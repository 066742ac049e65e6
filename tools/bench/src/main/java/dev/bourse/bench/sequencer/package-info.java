/** Measures command latency and throughput through the client, log, journal and core, against a no-op service. */
@NullMarked
package dev.bourse.bench.sequencer;

import org.jspecify.annotations.NullMarked;
