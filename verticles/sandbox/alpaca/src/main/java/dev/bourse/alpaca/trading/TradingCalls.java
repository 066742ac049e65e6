package dev.bourse.alpaca.trading;

import dev.bourse.alpaca.protocol.CallTable;
import dev.bourse.alpaca.protocol.CallTable.Action;
import dev.bourse.dialect.TradingVenue;

/** The calls of the Trading API. */
public final class TradingCalls {
    private TradingCalls() {}

    /** Adds them all, and the stream of updates. */
    public static void addTo(CallTable calls, TradingVenue venue) {
        MarketHours hours = new MarketHours(venue);
        StockAssets assets = new StockAssets(venue);
        Blotters blotters = new Blotters(venue, hours);
        AccountFigures figures = new AccountFigures(venue, assets, blotters);
        OrderPlacement placement = new OrderPlacement(hours, assets, blotters, figures);
        OrderChanges changes = new OrderChanges(blotters, figures);
        OrderQueries queries = new OrderQueries(blotters);
        PositionCalls positions = new PositionCalls(assets, figures, blotters, placement, changes);
        ActivityCalls activities = new ActivityCalls(blotters);
        calls.put("GET /v2/clock", _ -> Action.answering(hours.clock()))
                .put("GET /v2/calendar", hours::calendar)
                .put("GET /v2/assets", assets::list)
                .put("GET /v2/assets/{}", assets::get)
                .put(
                        "GET /v2/account",
                        request -> () -> request.trader()
                                .read(account -> figures.account(
                                        account, request.trader().mayPlace(account))))
                .put(
                        "GET /v2/account/configurations",
                        request -> () -> request.trader().read(figures::configuration))
                .put("GET /v2/account/activities", activities::list)
                .put("GET /v2/account/activities/{}", activities::list)
                .put("GET /v2/account/portfolio/history", new PortfolioHistory(venue, assets, blotters)::read)
                .put("GET /v2/positions", positions::list)
                .put("GET /v2/positions/{}", positions::get)
                .put("DELETE /v2/positions", 207, positions::closeAll)
                .put("DELETE /v2/positions/{}", positions::close)
                .put("POST /v2/orders", placement::place)
                .put("GET /v2/orders", queries::list)
                .put("GET /v2/orders/{}", queries::byId)
                .put("GET /v2/orders(?::|%3A)by_client_order_id", queries::byClientId)
                .put("PATCH /v2/orders/{}", changes::replace)
                .put("DELETE /v2/orders", 207, changes::cancelAll)
                .put("DELETE /v2/orders/{}", CallTable.NO_CONTENT, changes::cancel)
                .putSocket(
                        "/stream",
                        (connection, anonymous, _) -> new TradeUpdateSocket(connection, anonymous, blotters));
    }
}
