package dev.bourse.exchange.request;

import dev.bourse.exchange.state.ExchangeTransfer;

/** A request of the exchange to a service outside of it. */
public sealed interface ServiceRequest {
    /** Returns the number that identifies the request. A repeated request has the same id, also after a restart. */
    long id();

    /**
     * An approved deposit or withdrawal that is to be paid.
     *
     * @param transfer terms of the payment. Its id also identifies the request
     */
    record Payment(ExchangeTransfer transfer) implements ServiceRequest {
        @Override
        public long id() {
            return transfer.id();
        }
    }

    /**
     * The identity of an account's owner is to be checked.
     *
     * @param id number of the output that requested the check
     * @param account account number
     */
    record IdentityCheck(long id, int account) implements ServiceRequest {}
}
