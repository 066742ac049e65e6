/**
 * The multicast feed of {@code docs/reference/protocol/marketdata-multicast.md}, independent of its sockets. Market
 * events flow into {@link dev.bourse.marketdata.feed.FeedPublisher} and messages flow out. Messages flow into
 * {@link dev.bourse.marketdata.feed.FeedReceiver} and order books flow out.
 */
@NullMarked
package dev.bourse.marketdata.feed;

import org.jspecify.annotations.NullMarked;
