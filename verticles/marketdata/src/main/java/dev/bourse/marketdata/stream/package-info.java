/**
 * The messages of WebSocket clients. Subscriptions, snapshots and trades flow in. Messages of
 * {@code docs/reference/protocol/marketdata-ws.md} flow out, to the clients in a different order each time.
 */
@NullMarked
package dev.bourse.marketdata.stream;

import org.jspecify.annotations.NullMarked;
