package dev.bourse.binance.trading;

import dev.bourse.gateway.model.Account;
import dev.bourse.gateway.model.Order;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.Optional;

/**
 * The ids that a client has given to the legs of its lists. A list is one order, for which the core stores one id, but
 * ccxt always sends three. This is the only thing that the API remembers. If it is lost, the legs get generated ids.
 */
final class LegClientIds {
    private static final int MAX_LISTS = 200;

    private final Deque<Named> lists = new ArrayDeque<>();

    /**
     * @param listId the id that the core stores
     * @param afterOrder an earlier order with the same id, or 0
     * @param orderId the core's id of the list, or 0 until its answer has come
     * @param legs of the limit leg and of the stop leg
     */
    record Named(String listId, long afterOrder, long orderId, List<Optional<String>> legs) {
        boolean names(Order order) {
            return listId.equals(order.clientOrderId())
                    && order.placed().isOco()
                    && (orderId == 0 ? order.id() > afterOrder : order.id() == orderId);
        }
    }

    /** Remembers the ids of a list that is about to be placed. */
    Named add(Account account, String listId, List<Optional<String>> legs) {
        long afterOrder = account.orderOfClient(listId).map(Order::id).orElse(0L);
        // A sandbox that was reset or restored has lost these lists, and gives their ids to new ones.
        lists.removeIf(named -> named.listId().equals(listId) && named.orderId() > afterOrder);
        if (lists.size() == MAX_LISTS) {
            lists.remove(lists.stream()
                    .filter(named -> orderOf(account, named)
                            .filter(order -> order.status() == Order.Status.NEW)
                            .isEmpty())
                    .findFirst()
                    .orElseGet(lists::getFirst));
        }
        lists.add(new Named(listId, afterOrder, 0, legs));
        return lists.getLast();
    }

    /** Ties the ids to their list, so that a later one with the same id does not inherit them. */
    void placed(Named named, Order order) {
        if (lists.removeLastOccurrence(named)) {
            lists.add(new Named(named.listId(), named.afterOrder(), order.id(), named.legs()));
        }
    }

    /** Forgets a list that was rejected. */
    void remove(Named named) {
        lists.removeLastOccurrence(named);
    }

    /** @param leg 0 for the limit leg, 1 for the stop leg */
    String of(Order order, int leg) {
        return lists.stream()
                .filter(named -> named.names(order))
                .max(Comparator.comparingLong(Named::orderId).thenComparingLong(Named::afterOrder))
                .flatMap(named -> named.legs().get(leg))
                .orElseGet(() -> BinanceIds.generated(BinanceIds.orderId(order.id()) + leg));
    }

    /** The {@code orderId} of the newest leg with an id, 0 if there is none. */
    long resolve(Account account, String clientId) {
        Optional<String> wanted = Optional.of(clientId);
        return lists.stream()
                .filter(named -> named.legs().contains(wanted))
                .flatMap(named -> orderOf(account, named)
                        .filter(order -> of(order, named.legs().indexOf(wanted)).equals(clientId))
                        .map(order ->
                                BinanceIds.orderId(order.id()) + named.legs().indexOf(wanted))
                        .stream())
                .reduce(0L, Math::max);
    }

    private static Optional<Order> orderOf(Account account, Named named) {
        return (named.orderId() == 0 ? account.orderOfClient(named.listId()) : account.order(named.orderId()))
                .filter(named::names);
    }
}
