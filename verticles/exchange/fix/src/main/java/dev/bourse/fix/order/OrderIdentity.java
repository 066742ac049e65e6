package dev.bourse.fix.order;

import dev.bourse.market.snapshot.Since;

/**
 * The attributes of an order that never change, and are known before the exchange accepts it.
 *
 * @param firstClientId the ClOrdID of the NewOrderSingle, which is the client order id in the exchange. It is
 *     {@link #EXIT} plus the order id for the exit order of a bracket, and in a request that cancels an order from
 *     another API
 */
record OrderIdentity(
        int account,
        int instrument,
        boolean buy,
        String firstClientId,
        @Since(3) boolean sellsShort) {
    static final int MAX_ID_LENGTH = 36;
    static final String EXIT = "exit:";
    static final String LIQUIDATION = "liquidation:";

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
