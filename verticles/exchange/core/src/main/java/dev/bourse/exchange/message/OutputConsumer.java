package dev.bourse.exchange.message;

import org.agrona.DirectBuffer;

/**
 * Receives the outputs of the core in order. The core calls it on its own thread, before the command that caused them
 * returns.
 */
@FunctionalInterface
public interface OutputConsumer {
    /** Receives an SBE message with its header. The bytes are only valid during the call. */
    void onOutput(DirectBuffer buffer, int offset, int length);
}
