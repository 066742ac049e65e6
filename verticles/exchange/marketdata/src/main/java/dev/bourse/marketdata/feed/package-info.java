/**
 * Implements the protocol in {@code docs/reference/protocol/marketdata-multicast.md} independently of the transport.
 * {@link dev.bourse.marketdata.feed.FeedPublisher} encodes market events, and
 * {@link dev.bourse.marketdata.feed.FeedReceiver} rebuilds order books from the messages.
 */
@NullMarked
package dev.bourse.marketdata.feed;

import org.jspecify.annotations.NullMarked;
