/**
 * The hops of a tick and of an order, in plain Java. Their messages flow in. Counts in windows of 5 ms and the traffic
 * around a late message flow out.
 */
@NullMarked
package dev.bourse.platform.latency;

import org.jspecify.annotations.NullMarked;
