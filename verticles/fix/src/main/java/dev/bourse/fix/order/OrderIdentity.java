package dev.bourse.fix.order;

/**
 * What never changes in an order, and is known before the exchange accepts it.
 *
 * @param firstClientId the ClOrdID of the NewOrderSingle, which is the client order id in the exchange. The exit order
 *     of a bracket has {@link #EXIT} and its order id
 */
record OrderIdentity(int account, int instrument, boolean buy, String firstClientId) {
    static final int MAX_ID_LENGTH = 36;
    static final String EXIT = "exit:";

    /** Whether the exchange has placed the order for a bracket, and knows it only by its id. */
    boolean isExit() {
        return firstClientId.startsWith(EXIT);
    }

    long exitId() {
        return Long.parseLong(firstClientId.substring(EXIT.length()));
    }
}
