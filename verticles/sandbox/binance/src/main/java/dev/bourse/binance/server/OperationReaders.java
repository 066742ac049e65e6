package dev.bourse.binance.server;

import dev.bourse.binance.market.MarketOperations;
import dev.bourse.binance.protocol.BinanceOperation;
import dev.bourse.binance.protocol.BinanceParameters;
import dev.bourse.binance.protocol.BinanceRequest;
import dev.bourse.binance.protocol.BinanceRequest.Action;
import dev.bourse.binance.trading.AccountOperations;
import dev.bourse.binance.trading.OrderOperations;
import dev.bourse.binance.trading.WalletOperations;
import dev.bourse.platform.time.Clock;
import io.vertx.core.json.JsonObject;
import java.util.List;

/** Routes each operation that needs no connection to the code that reads it. */
public record OperationReaders(
        MarketOperations market,
        OrderOperations orders,
        AccountOperations accounts,
        WalletOperations wallet,
        ListenKeys listenKeys,
        RequestAdmission admission,
        Clock clock) {
    Action read(BinanceOperation operation, BinanceRequest request) {
        BinanceParameters parameters = request.parameters();
        return switch (operation) {
            case PING -> Action.answering(new JsonObject());
            case TIME -> Action.answering(JsonObject.of("serverTime", clock.millis()));
            case EXCHANGE_INFO -> Action.answering(exchangeInfo(market.symbols(parameters)));
            case DEPTH -> market.depth(parameters);
            case TRADES, HISTORICAL_TRADES -> market.trades(parameters, false);
            case AGGREGATE_TRADES -> market.trades(parameters, true);
            case KLINES, UI_KLINES -> market.klines(parameters);
            case AVERAGE_PRICE -> market.averagePrice(parameters);
            case TICKER_24_HOURS -> market.tickerOf24Hours(parameters);
            case TICKER_OF_DAY -> market.tickerOfDay(parameters);
            case TICKER_OF_WINDOW -> market.tickerOfWindow(parameters);
            case PRICE_TICKER -> market.priceTicker(parameters);
            case BOOK_TICKER -> market.bookTicker(parameters);
            case PLACE -> orders.place(request);
            case TEST -> orders.test(request);
            case CANCEL -> orders.cancel(request);
            case CANCEL_ALL -> orders.cancelAll(request);
            case CANCEL_REPLACE -> orders.cancelReplace(request);
            case AMEND -> orders.amend(request);
            case PLACE_OCO -> orders.placeOco(request);
            case PLACE_OLD_OCO -> orders.placeOldOco(request);
            case CANCEL_LIST -> orders.cancelList(request);
            case ACCOUNT -> accounts.account(request);
            case COMMISSION -> accounts.commission(request);
            case ORDER -> accounts.order(request);
            case OPEN_ORDERS -> accounts.openOrders(request);
            case ALL_ORDERS -> accounts.allOrders(request);
            case LIST -> accounts.list(request);
            case OPEN_LISTS -> accounts.openLists(request);
            case ALL_LISTS -> accounts.allLists(request);
            case OWN_TRADES -> accounts.trades(request);
            case ORDER_COUNT -> Action.answering(admission.orderCounts(request));
            case START_LISTENING -> listenKeys.start(request.caller());
            case KEEP_LISTENING -> listenKeys.keepAlive(request);
            case STOP_LISTENING -> listenKeys.close(request);
            case SUBSCRIBE, UNSUBSCRIBE, SUBSCRIPTIONS, SESSION, LOGON, LOGOUT, SUBSCRIBE_SESSION ->
                throw new IllegalArgumentException(operation + " needs a connection");
            default -> readBesideSpot(operation, request);
        };
    }

    private Action readBesideSpot(BinanceOperation operation, BinanceRequest request) {
        BinanceParameters parameters = request.parameters();
        return switch (operation) {
            case TRADE_FEES -> accounts.tradeFees(request);
            case WALLET_COINS -> wallet.coins(request);
            case ASSET_DETAILS -> wallet.assetDetails(request);
            case HELD_ASSETS -> wallet.heldAssets(request);
            case WALLET_VALUES -> wallet.values(request);
            case KEY_RIGHTS -> wallet.keyRights(request);
            case ACCOUNT_STATUS -> wallet.accountStatus(request);
            case TRADING_STATUS -> wallet.tradingStatus(request);
            case ACCOUNT_PRODUCTS -> wallet.products();
            case FEES_IN_BNB -> Action.answering(JsonObject.of("spotBNBBurn", false, "interestBNBBurn", false));
            case SYSTEM_STATUS -> fixed(parameters, JsonObject.of("status", 0, "msg", "normal"));
            case FUNDING_ASSETS -> fixed(parameters, List.of(), "asset", "needBtcValuation");
            case DELISTINGS, MARGIN_PAIRS, ISOLATED_PAIRS, STOCK_TOKENS -> fixed(parameters, List.of(), "symbol");
            case STOCKS, LINEAR_FUTURES, INVERSE_FUTURES -> fixed(parameters, exchangeInfo(List.of()), "symbol");
            case OPTIONS ->
                Action.answering(exchangeInfo(List.of())
                        .put("optionContracts", List.of())
                        .put("optionAssets", List.of())
                        .put("optionSymbols", List.of()));
            default -> throw new IllegalArgumentException(operation + " has no reader");
        };
    }

    /** An answer that is the same for every caller and filter. Some clients sign such a request, and others do not. */
    private static Action fixed(BinanceParameters parameters, Object answer, String... filters) {
        List.of("timestamp", "recvWindow", "signature").forEach(parameters::textOrEmpty);
        List.of(filters).forEach(parameters::textOrEmpty);
        return Action.answering(answer);
    }

    private JsonObject exchangeInfo(List<JsonObject> symbols) {
        return JsonObject.of("timezone", "UTC", "serverTime", clock.millis())
                .put("rateLimits", admission.limits())
                .put("exchangeFilters", List.of())
                .put("symbols", symbols);
    }
}
