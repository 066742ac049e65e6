package dev.bourse.gateway.order;

import dev.bourse.gateway.model.Account;
import dev.bourse.gateway.model.Order;
import dev.bourse.platform.request.Field;
import java.util.Optional;

/**
 * How a call refers to an order: by the exchange's id, or by {@code client:} and the client order id.
 *
 * @param id 0 if the client order id is given
 * @param clientOrderId empty if the exchange's id is given
 */
public record OrderReference(long id, String clientOrderId) {
    private static final String CLIENT = "client:";

    /** Reads a parameter. */
    public static OrderReference of(Field field) {
        if (field.value() instanceof String text && text.startsWith(CLIENT)) {
            return new OrderReference(0, field.clientId(CLIENT));
        }
        return new OrderReference(field.positive(), "");
    }

    /** Returns true if the client order id is given. */
    public boolean isClientOrderId() {
        return id == 0;
    }

    /** The order, if it belongs to the account and is stored. */
    public Optional<Order> in(Account account) {
        return isClientOrderId() ? account.orderOfClient(clientOrderId) : account.order(id);
    }

    @Override
    public String toString() {
        return isClientOrderId() ? CLIENT + clientOrderId : String.valueOf(id);
    }
}
