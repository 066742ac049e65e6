package dev.bourse.alpaca.trading;

import dev.bourse.alpaca.protocol.AlpacaIds;
import dev.bourse.gateway.model.ListedInstrument;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;

/**
 * An order of the core with all that Alpaca shows for it: the order itself and its legs, each in its newest version.
 * The legs of a bracket exist from the start, although the core places their exit order only at the first fill.
 */
final class OrderGroup {
    /** The core's id of the first order. */
    final long id;

    /** The number in the ids of its orders. It differs from the core's id if the order has been in transit. */
    long number;

    final ListedInstrument stock;
    /** Empty for a simple order, or else {@code bracket}, {@code oco} or {@code oto}. */
    final String orderClass;

    final Map<AlpacaIds.Kind, AlpacaOrder> members = new EnumMap<>(AlpacaIds.Kind.class);
    /** The core's id of the newest exit order of a bracket, or 0. */
    long exitId;

    OrderGroup(long id, ListedInstrument stock, String orderClass) {
        this.id = id;
        number = id;
        this.stock = stock;
        this.orderClass = orderClass;
    }

    List<AlpacaOrder> legs() {
        return members.values().stream().filter(order -> !order.isMain()).toList();
    }

    List<AlpacaOrder> open() {
        return members.values().stream().filter(AlpacaOrder::isOpen).toList();
    }

    /** The open members for which an order of the core stands. The first is the one that can trade. */
    List<AlpacaOrder> openOf(long coreId) {
        return open().stream().filter(order -> coreId(order) == coreId).toList();
    }

    /** The order of the core that has the terms of a member. */
    long coreId(AlpacaOrder member) {
        return member.isMain() || exitId == 0 ? id : exitId;
    }

    /** Whether a member is a leg of an entry that has not traded yet. */
    boolean awaitsEntry(AlpacaOrder member) {
        return !member.isMain() && exitId == 0 && !orderClass.equals("oco");
    }
}
