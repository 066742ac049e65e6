/**
 * Sends commands to the sequencer and delivers each response exactly once, or reports an unknown outcome on timeout.
 * The client discovers the leader, resends pending commands after a failover, and applies backpressure when too many
 * are in flight.
 */
@NullMarked
package dev.bourse.exchange.client;

import org.jspecify.annotations.NullMarked;
