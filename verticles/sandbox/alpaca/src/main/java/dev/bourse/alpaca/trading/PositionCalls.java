package dev.bourse.alpaca.trading;

import dev.bourse.alpaca.protocol.AlpacaError;
import dev.bourse.alpaca.protocol.AlpacaRequest;
import dev.bourse.alpaca.protocol.CallTable.Action;
import dev.bourse.dialect.AccountTrader;
import dev.bourse.gateway.model.Account;
import dev.bourse.gateway.model.ListedInstrument;
import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;

/** Lists and closes positions. */
final class PositionCalls {
    private static final BigDecimal ALL_PERCENT = BigDecimal.valueOf(100);

    private final StockAssets assets;
    private final AccountFigures figures;
    private final Blotters blotters;
    private final OrderPlacement placement;
    private final OrderChanges changes;

    PositionCalls(
            StockAssets assets,
            AccountFigures figures,
            Blotters blotters,
            OrderPlacement placement,
            OrderChanges changes) {
        this.assets = assets;
        this.figures = figures;
        this.blotters = blotters;
        this.placement = placement;
        this.changes = changes;
    }

    Action list(AlpacaRequest request) {
        return blotters.reading(
                request,
                blotter -> Future.succeededFuture(held(blotter.account).stream()
                        .map(stock -> document(blotter, stock))
                        .toList()));
    }

    Action get(AlpacaRequest request) {
        AlpacaError none = AlpacaError.of(404, "position does not exist");
        ListedInstrument stock = assets.find(request.variable(), none);
        return blotters.reading(
                request,
                blotter -> AccountFigures.quantity(blotter.account, stock).signum() == 0
                        ? Future.failedFuture(none)
                        : Future.succeededFuture(document(blotter, stock)));
    }

    Action close(AlpacaRequest request) {
        ListedInstrument stock = assets.find(request.variable(), notFound(request.variable()));
        BigDecimal quantity = OrderTicket.quantity(request.query(), stock);
        BigDecimal percent = OrderTicket.positive(request.query(), "percentage");
        if (percent.compareTo(ALL_PERCENT) > 0) {
            throw AlpacaError.invalid("percentage must be between 0 and 100, but is " + percent.toPlainString());
        }
        if (quantity.signum() != 0 && percent.signum() != 0) {
            throw AlpacaError.invalid("only one of qty or percentage is accepted");
        }

        return blotters.trading(
                request,
                AccountTrader.Operation.PLACE,
                blotter -> close(request, blotter, stock, whole -> {
                    if (percent.signum() == 0) {
                        return quantity.signum() == 0 ? whole : quantity;
                    }
                    // Only a position with a fraction is closed in fractions.
                    BigDecimal part =
                            OrderTicket.inLots(stock, whole.multiply(percent).movePointLeft(2));
                    return whole.stripTrailingZeros().scale() > 0 ? part : part.setScale(0, RoundingMode.DOWN);
                }));
    }

    Action closeAll(AlpacaRequest request) {
        boolean cancels = request.query().flag("cancel_orders");
        return blotters.trading(request, AccountTrader.Operation.PLACE, blotter -> {
            Future<?> before = cancels ? changes.cancelAll(request.trader(), blotter) : Future.succeededFuture();
            List<JsonObject> results = new ArrayList<>();
            for (ListedInstrument stock : held(blotter.account)) {
                before = before.compose(_ -> Future.succeededFuture()
                        .compose(_ -> close(request, blotter, stock, whole -> whole))
                        .map(order -> JsonObject.of("status", 200, "order_id", order.getValue("id"), "body", order))
                        .otherwise(failure -> {
                            AlpacaError error = AlpacaError.from(failure);
                            return JsonObject.of("status", error.status(), "body", error.body());
                        })
                        .map(result -> results.add(result.put("symbol", stock.symbol()))));
            }
            return before.map(results);
        });
    }

    /** @param part gives the shares to close for those of the position */
    private Future<JsonObject> close(
            AlpacaRequest request, Blotter blotter, ListedInstrument stock, UnaryOperator<BigDecimal> part) {
        BigDecimal position = AccountFigures.quantity(blotter.account, stock);
        if (position.signum() == 0) {
            throw notFound(stock.symbol());
        }
        BigDecimal quantity = part.apply(position.abs());
        OrderTicket.rule(quantity.signum() > 0, "percentage must be at least one share of the position");
        return placement.place(request.caller(), blotter, OrderTicket.market(stock, position.signum() < 0, quantity));
    }

    private List<ListedInstrument> held(Account account) {
        return assets.of(account)
                .filter(stock -> AccountFigures.quantity(account, stock).signum() != 0)
                .toList();
    }

    private JsonObject document(Blotter blotter, ListedInstrument stock) {
        return figures.position(
                blotter.account, stock, BrokerRules.of(blotter, stock).held());
    }

    private static AlpacaError notFound(String symbol) {
        return AlpacaError.of(404, "position not found: " + symbol);
    }
}
