package dev.bourse.binance.trading;

import dev.bourse.binance.protocol.BinanceError;
import dev.bourse.dialect.AccountTrader;
import dev.bourse.gateway.model.Account;
import dev.bourse.gateway.model.Order;
import dev.bourse.platform.http.problem.ErrorCode;
import dev.bourse.platform.http.problem.Problem;
import io.vertx.core.Future;
import java.util.LinkedHashMap;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SequencedMap;
import java.util.stream.Stream;

/** Places and finds orders by their legs, and remembers the ids that clients have given to the legs. */
public final class OrderDirectory {
    private static final int MAX_ACCOUNTS_WITH_LEG_IDS = 2_000;

    private final SequencedMap<Integer, LegClientIds> legIds = new LinkedHashMap<>();

    OrderLegs legs(Account account) {
        return new OrderLegs(account, legIdsOf(account));
    }

    /** Places an order, and remembers the ids of its legs unless it is rejected. */
    Future<Order> place(AccountTrader trader, Account account, OrderTranslation.Translated order) {
        if (takesIdOfOpenLeg(account, order)) {
            return Future.failedFuture(Problem.of(ErrorCode.DUPLICATE_CLIENT_ORDER_ID));
        }
        if (order.legIds().stream().allMatch(Optional::isEmpty)) {
            return trader.place(order.body(), order.options());
        }
        LegClientIds ids = legIdsOf(account);
        legIds.putLast(account.id(), ids);
        if (legIds.size() > MAX_ACCOUNTS_WITH_LEG_IDS) {
            legIds.pollFirstEntry();
        }
        // The first report of the list comes before its answer, and already needs the ids.
        LegClientIds.Named named = ids.add(account, String.valueOf(order.body().get("clientOrderId")), order.legIds());
        return trader.place(order.body(), order.options()).andThen(placed -> {
            if (placed.succeeded()) {
                ids.placed(named, placed.result());
            } else if (!BinanceError.from(placed.cause()).leavesOutcomeOpen()) {
                ids.remove(named);
            }
        });
    }

    /** The core compares the one id that it stores for each order. The ids of legs are only known here. */
    private boolean takesIdOfOpenLeg(Account account, OrderTranslation.Translated order) {
        LegClientIds ids = legIdsOf(account);
        Optional<String> stored =
                Optional.ofNullable(order.body().get("clientOrderId")).map(String::valueOf);
        return Stream.concat(Stream.of(stored), order.legIds().stream())
                .flatMap(Optional::stream)
                .flatMap(id -> new OrderLookup(OptionalLong.empty(), Optional.of(id), any -> true)
                                .find(account, ids)
                                .filter(leg -> leg.isOpen() && leg.clientId().equals(id))
                                .stream())
                .anyMatch(leg -> !stored.equals(Optional.of(leg.order().clientOrderId())));
    }

    Future<Optional<OrderLeg>> find(AccountTrader trader, Account account, OrderLookup lookup) {
        return trader.find(account, present -> lookup.find(present, legIdsOf(present)));
    }

    private LegClientIds legIdsOf(Account account) {
        return Objects.requireNonNullElseGet(legIds.get(account.id()), LegClientIds::new);
    }
}
