/**
 * Runs the exchange as an Aeron Cluster service. It sequences commands, responds to clients, and records the numbered
 * outputs on every node. It does not depend on Vert.x or Hazelcast.
 */
@NullMarked
package dev.bourse.exchange.sequencer;

import org.jspecify.annotations.NullMarked;
