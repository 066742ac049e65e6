package dev.bourse.gateway.port;

import dev.bourse.gateway.order.CommittedAnswer;

/** Receives the outcome of one command exactly once, on any thread. Must not block. */
public interface CommandListener {
    /**
     * Offers the short form of an order or a cancel that the exchange has accepted, which needs no copy of its outputs.
     *
     * @param sequence the number of the command's last output
     * @return false to get {@link #onAnswer} instead
     */
    default boolean onConfirmed(long orderId, long sequence) {
        return false;
    }

    /** The command is committed. The exchange may have rejected it. */
    void onAnswer(CommittedAnswer answer);

    /** There is no response, see {@link ExchangeFailure}. */
    void onFailure(Throwable cause);
}
