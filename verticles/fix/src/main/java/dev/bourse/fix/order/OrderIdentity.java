package dev.bourse.fix.order;

import dev.bourse.exchange.snapshot.StateReader;
import dev.bourse.exchange.snapshot.StateWriter;

/**
 * What never changes in an order, and is known before the exchange accepts it.
 *
 * @param firstClientId the ClOrdID of the NewOrderSingle, which is the client order id in the exchange
 */
record OrderIdentity(int account, int instrument, boolean buy, String firstClientId) {
    static final int MAX_ID_LENGTH = 36;

    void save(StateWriter out) {
        out.putLong(account);
        out.putLong(instrument);
        out.putFlag(buy);
        out.putText(firstClientId);
    }

    static OrderIdentity load(StateReader in) {
        return new OrderIdentity((int) in.getLong(), (int) in.getLong(), in.getFlag("side"), readId(in));
    }

    static String readId(StateReader in) {
        return in.getText("ClOrdID", MAX_ID_LENGTH);
    }
}
