package dev.bourse.alpaca.trading;

import dev.bourse.alpaca.protocol.AlpacaFields;
import dev.bourse.alpaca.protocol.AlpacaIds.Kind;
import dev.bourse.alpaca.protocol.AlpacaRequest;
import dev.bourse.alpaca.protocol.AlpacaValues;
import dev.bourse.alpaca.protocol.CallTable.Action;
import io.vertx.core.Future;
import java.time.ZoneOffset;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;

/** Finds and lists orders. */
final class OrderQueries {
    private final Blotters blotters;

    OrderQueries(Blotters blotters) {
        this.blotters = blotters;
    }

    Action byId(AlpacaRequest request) {
        // Alpaca shows the legs of one order either way.
        var _ = request.query().flag("nested");
        return blotters.reading(
                request, blotter -> blotter.find(request.variable()).map(AlpacaOrder::nested));
    }

    Action byClientId(AlpacaRequest request) {
        String id = request.query().required("client_order_id");
        return blotters.reading(
                request, blotter -> blotter.find(id, blotter.orders::ofClient).map(AlpacaOrder::nested));
    }

    Action list(AlpacaRequest request) {
        AlpacaFields query = request.query();
        String status = query.choice("status", "open", "closed", "all").orElse("open");
        int limit = Math.min(500, query.whole("limit", 50, 1, Integer.MAX_VALUE));
        boolean ascending =
                query.choice("direction", "asc", "desc").orElse("desc").equals("asc");
        boolean nested = query.flag("nested");
        Predicate<AlpacaOrder> filter = filter(query);
        Optional<String> before = query.text("before_order_id");
        Optional<String> after = query.text("after_order_id");
        UnaryOperator<AlpacaOrder> row =
                order -> nested && !order.isMain() ? order.group.members.getOrDefault(Kind.ORDER, order) : order;
        Predicate<AlpacaOrder> isListed = filter.and(order -> !status.equals("closed") || !order.isOpen());
        return blotters.reading(
                request,
                blotter -> serial(blotter, after, 0)
                        .compose(first -> serial(blotter, before, Long.MAX_VALUE)
                                .map(last -> {
                                    NavigableMap<Long, AlpacaOrder> all = candidates(blotter, status, row);
                                    NavigableMap<Long, AlpacaOrder> orders =
                                            all.subMap(first, false, Math.max(first, last), false);
                                    return (ascending ? orders : orders.descendingMap())
                                            .values().stream()
                                                    // A leg stands alone once its entry is no longer stored.
                                                    .filter(order ->
                                                            row.apply(order).equals(order)
                                                                    || !all.containsKey(row.apply(order).serial))
                                                    .filter(isListed)
                                                    .limit(limit)
                                                    .map(nested ? AlpacaOrder::nested : AlpacaOrder::document)
                                                    .toList();
                                })));
    }

    /**
     * The orders that a list can show, by their serial numbers.
     *
     * @param row gives the order under which another one is shown
     */
    private static NavigableMap<Long, AlpacaOrder> candidates(
            Blotter blotter, String status, UnaryOperator<AlpacaOrder> row) {
        if (!status.equals("open")) {
            return blotter.orders.orders(/* onlyOpen= */ false);
        }
        NavigableMap<Long, AlpacaOrder> open = new TreeMap<>();
        // A stop leg is held until it triggers, so a list of open orders lacks it unless it is nested.
        blotter.orders.orders(/* onlyOpen= */ true).values().stream()
                .filter(AlpacaOrder::isWorking)
                .map(row)
                .forEach(order -> open.put(order.serial, order));
        return open;
    }

    private static Future<Long> serial(Blotter blotter, Optional<String> id, long fallback) {
        return id.map(text -> blotter.find(text).map(order -> order.serial)).orElse(Future.succeededFuture(fallback));
    }

    private static Predicate<AlpacaOrder> filter(AlpacaFields query) {
        long after =
                query.time("after", ZoneOffset.UTC).map(AlpacaValues::micros).orElse(Long.MIN_VALUE);
        long until =
                query.time("until", ZoneOffset.UTC).map(AlpacaValues::micros).orElse(Long.MAX_VALUE);
        Set<String> symbols = Set.copyOf(query.list("symbols"));
        Optional<String> side = query.choice("side", "buy", "sell");
        List<String> classes = query.list("asset_class");
        boolean ofStocks = classes.isEmpty() || classes.contains(StockAssets.CLASS) || classes.contains("all");
        return order -> ofStocks
                && order.createdMicros > after
                && order.createdMicros < until
                && (symbols.isEmpty() || symbols.contains(order.group.stock.symbol()))
                && side.map(order.side()::equals).orElse(true);
    }
}
