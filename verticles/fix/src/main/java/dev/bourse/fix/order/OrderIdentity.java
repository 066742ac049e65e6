package dev.bourse.fix.order;

import dev.bourse.market.snapshot.Since;

/**
 * What never changes in an order, and is known before the exchange accepts it.
 *
 * @param firstClientId the ClOrdID of the NewOrderSingle, which is the client order id in the exchange. The exit order
 *     of a bracket has {@link #EXIT} and its order id, and so has an order from another API in the request that cancels
 *     it
 */
record OrderIdentity(
        int account,
        int instrument,
        boolean buy,
        String firstClientId,
        @Since(3) boolean sellsShort) {
    static final int MAX_ID_LENGTH = 36;
    static final String EXIT = "exit:";

    OrderIdentity namedById(long id) {
        return new OrderIdentity(account, instrument, buy, EXIT + id, sellsShort);
    }

    /** Whether commands name the order by its id, because it need not have a client order id. */
    boolean isNamedById() {
        return firstClientId.startsWith(EXIT);
    }

    long id() {
        return Long.parseLong(firstClientId.substring(EXIT.length()));
    }
}
