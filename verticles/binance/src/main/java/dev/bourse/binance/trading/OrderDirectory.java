package dev.bourse.binance.trading;

import dev.bourse.binance.protocol.BinanceError;
import dev.bourse.dialect.AccountTrader;
import dev.bourse.gateway.model.Account;
import dev.bourse.gateway.model.Order;
import io.vertx.core.Future;
import java.util.LinkedHashMap;
import java.util.Objects;
import java.util.Optional;
import java.util.SequencedMap;

/** Places and finds orders by their legs, and remembers the ids that clients have given to the legs. */
public final class OrderDirectory {
    private static final int MAX_ACCOUNTS_WITH_LEG_IDS = 2_000;

    private final SequencedMap<Integer, LegClientIds> legIds = new LinkedHashMap<>();

    OrderLegs legs(Account account) {
        return new OrderLegs(account, legIdsOf(account));
    }

    /** Places an order, and remembers the ids of its legs unless it is rejected. */
    Future<Order> place(AccountTrader trader, Account account, OrderTranslation.Translated order) {
        if (order.legIds().stream().allMatch(Optional::isEmpty)) {
            return trader.place(order.body());
        }
        LegClientIds ids = legIdsOf(account);
        legIds.putLast(account.id(), ids);
        if (legIds.size() > MAX_ACCOUNTS_WITH_LEG_IDS) {
            legIds.pollFirstEntry();
        }
        // The first report of the list comes before its answer, and already needs the ids.
        LegClientIds.Named named = ids.add(account, String.valueOf(order.body().get("clientOrderId")), order.legIds());
        return trader.place(order.body()).onFailure(failure -> {
            if (!BinanceError.from(failure).leavesOutcomeOpen()) {
                ids.remove(named);
            }
        });
    }

    Future<Optional<OrderLeg>> find(AccountTrader trader, Account account, OrderLookup lookup) {
        return trader.find(account, present -> lookup.find(present, legIdsOf(present)));
    }

    private LegClientIds legIdsOf(Account account) {
        return Objects.requireNonNullElseGet(legIds.get(account.id()), LegClientIds::new);
    }
}
