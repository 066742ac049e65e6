package dev.bourse.binance.trading;

import dev.bourse.binance.protocol.BinanceError;
import dev.bourse.binance.protocol.BinanceParameters;
import dev.bourse.exchange.order.OrderIds;
import dev.bourse.gateway.model.Account;
import dev.bourse.gateway.model.Order;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Derives Binance's ids from those of the core, which JavaScript would round after a restore. The id of a list is the
 * serial number of its order. An order's id is twice that, and one more for the stop leg of a list.
 */
public final class BinanceIds {
    private static final String PREFIX = "bourse-";
    private static final Pattern GENERATED = Pattern.compile(PREFIX + "[0-9]{1,18}");
    private static final Pattern CLIENT_ID = Pattern.compile("^[.A-Z:/a-z0-9_-]{1,36}$");

    private BinanceIds() {}

    /** The {@code orderId} of an order of the core. */
    public static long orderId(long coreId) {
        return 2 * OrderIds.serial(coreId);
    }

    /** The stored order of an account that has an {@code orderId}. */
    public static Optional<Order> find(Account account, long orderId) {
        return account.orders(OrderIds.lowest(Math.min(orderId / 2, OrderIds.MAX_SERIAL)) - 1)
                .findFirst()
                .filter(order -> orderId(order.id()) == orderId
                        || (order.placed().isOco() && orderId(order.id()) + 1 == orderId));
    }

    static long listId(Order order) {
        return order.placed().isOco() ? OrderIds.serial(order.id()) : -1;
    }

    /** The {@code orderId} of the first order of a list. */
    static long firstOfList(long listId) {
        return 2 * Math.min(listId, OrderIds.MAX_SERIAL + 1);
    }

    /** The client's id of an order or a list. Binance makes one up if there is none. */
    static String clientId(Order order) {
        return order.clientOrderId().isEmpty() ? generated(orderId(order.id())) : order.clientOrderId();
    }

    static String generated(long orderId) {
        return PREFIX + orderId;
    }

    /** The {@code orderId} for a client order id, or 0 if it is unknown. */
    static long resolve(Account account, String clientId) {
        return GENERATED.matcher(clientId).matches()
                ? Long.parseLong(clientId.substring(PREFIX.length()))
                : account.orderOfClient(clientId)
                        .map(order -> orderId(order.id()))
                        .orElse(0L);
    }

    /** Reads an optional id of the client. */
    static Optional<String> read(BinanceParameters parameters, String name) {
        return parameters.has(name) ? Optional.of(parameters.matching(name, CLIENT_ID)) : Optional.empty();
    }

    /** Reads the id for a new order, which must not look like that of another one. */
    static Optional<String> readNew(BinanceParameters parameters, String name) {
        Optional<String> id = read(parameters, name);
        if (id.filter(GENERATED.asMatchPredicate()).isPresent()) {
            throw BinanceError.invalid(name).because("IDs of the form " + PREFIX + "NUMBER are reserved");
        }
        return id;
    }
}
