package dev.bourse.marketdata.feed;

import org.agrona.DirectBuffer;

/** A message stream with back-pressure. */
@FunctionalInterface
public interface MessageStream {
    /**
     * Sends a complete message.
     *
     * @return false if the stream cannot accept it now and the caller must offer it again. True without subscribers.
     */
    boolean offer(DirectBuffer buffer, int offset, int length);
}
