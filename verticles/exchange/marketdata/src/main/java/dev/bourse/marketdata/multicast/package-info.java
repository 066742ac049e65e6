/**
 * Carries the multicast feed over Aeron. The sender publishes market events to the multicast group, and the receiver is
 * a library for client applications.
 */
@NullMarked
package dev.bourse.marketdata.multicast;

import org.jspecify.annotations.NullMarked;
