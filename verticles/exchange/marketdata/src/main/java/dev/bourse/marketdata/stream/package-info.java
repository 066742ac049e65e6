/**
 * Turns snapshots and trades into the messages defined in {@code docs/reference/protocol/marketdata-ws.md}. Subscribers
 * are served in a different order each time.
 */
@NullMarked
package dev.bourse.marketdata.stream;

import org.jspecify.annotations.NullMarked;
