package dev.bourse.binance.trading;

import dev.bourse.binance.protocol.BinanceError;
import dev.bourse.binance.protocol.BinanceParameters;
import dev.bourse.gateway.model.Account;
import dev.bourse.gateway.model.ListedInstrument;
import dev.bourse.gateway.model.Order;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Predicate;

/**
 * How a request names an order or a list: by the exchange's id, by the client's, or by both.
 *
 * @param fits tests an order against the request's other conditions
 */
record OrderLookup(OptionalLong orderId, Optional<String> clientId, Predicate<Order> fits) {
    static OrderLookup ofOrder(BinanceParameters parameters, String idName, String clientIdName) {
        if (!parameters.has(idName) && !parameters.has(clientIdName)) {
            throw BinanceError.missingBoth(clientIdName, idName);
        }
        return new OrderLookup(
                parameters.has(idName) ? OptionalLong.of(parameters.whole(idName)) : OptionalLong.empty(),
                BinanceIds.read(parameters, clientIdName),
                order -> true);
    }

    static OrderLookup ofList(BinanceParameters parameters, String clientIdName) {
        OrderLookup list = ofOrder(parameters, "orderListId", clientIdName);
        return new OrderLookup(
                list.orderId.stream().map(BinanceIds::firstOfList).findFirst(),
                list.clientId,
                order -> order.placed().isOco());
    }

    OrderLookup in(ListedInstrument instrument) {
        return new OrderLookup(
                orderId, clientId, fits.and(order -> order.instrument().id() == instrument.id()));
    }

    Optional<OrderLeg> find(Account account, LegClientIds legIds) {
        long id = orderId.orElseGet(() -> Math.max(
                BinanceIds.resolve(account, clientId.orElseThrow()), legIds.resolve(account, clientId.orElseThrow())));
        Optional<OrderLeg> found = BinanceIds.find(account, id)
                .filter(fits)
                .map(order -> new OrderLegs(account, legIds).withId(order, id));
        if (found.isEmpty() && orderId.isEmpty() && id != 0) {
            // The id was used again, in another symbol or for another kind of order.
            return account.newestOrders(OrderLegs.MAX_READ)
                    .filter(fits.and(order -> order.clientOrderId().equals(clientId.orElseThrow())))
                    .reduce((_, later) -> later)
                    .map(order -> new OrderLegs(account, legIds).of(order).getFirst());
        }
        if (found.isPresent()
                && orderId.isPresent()
                && clientId.filter(given -> !found.get().hasClientId(given)).isPresent()) {
            throw BinanceError.of(-2039, "Client order ID is not correct for this order ID.");
        }
        return found;
    }
}
