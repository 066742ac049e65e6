package dev.bourse.binance.protocol;

import java.util.List;
import java.util.function.Function;
import java.util.regex.Pattern;

/** The supported operations, each with its REST route, its method in the WebSocket API and its weight. */
public enum BinanceOperation {
    PING("GET /api/v3/ping", "ping", Kind.PUBLIC, 1),
    TIME("GET /api/v3/time", "time", Kind.PUBLIC, 1),
    EXCHANGE_INFO("GET /api/v3/exchangeInfo", "exchangeInfo", Kind.PUBLIC, 20),
    DEPTH("GET /api/v3/depth", "depth", Kind.PUBLIC, 5),
    TRADES("GET /api/v3/trades", "trades.recent", Kind.PUBLIC, 25),
    HISTORICAL_TRADES("GET /api/v3/historicalTrades", "trades.historical", Kind.PUBLIC, 25),
    AGGREGATE_TRADES("GET /api/v3/aggTrades", "trades.aggregate", Kind.PUBLIC, 4),
    KLINES("GET /api/v3/klines", "klines", Kind.PUBLIC, 2),
    UI_KLINES("GET /api/v3/uiKlines", "uiKlines", Kind.PUBLIC, 2),
    AVERAGE_PRICE("GET /api/v3/avgPrice", "avgPrice", Kind.PUBLIC, 2),
    TICKER_24_HOURS("GET /api/v3/ticker/24hr", "ticker.24hr", Kind.PUBLIC, 2),
    TICKER_OF_DAY("GET /api/v3/ticker/tradingDay", "ticker.tradingDay", Kind.PUBLIC, 4),
    TICKER_OF_WINDOW("GET /api/v3/ticker", "ticker", Kind.PUBLIC, 4),
    PRICE_TICKER("GET /api/v3/ticker/price", "ticker.price", Kind.PUBLIC, 2),
    BOOK_TICKER("GET /api/v3/ticker/bookTicker", "ticker.book", Kind.PUBLIC, 2),

    PLACE("POST /api/v3/order", "order.place", Kind.ORDER, 1),
    TEST("POST /api/v3/order/test", "order.test", Kind.SIGNED, 1),
    CANCEL("DELETE /api/v3/order", "order.cancel", Kind.CANCEL, 1),
    CANCEL_ALL("DELETE /api/v3/openOrders", "openOrders.cancelAll", Kind.CANCEL, 1),
    CANCEL_REPLACE("POST /api/v3/order/cancelReplace", "order.cancelReplace", Kind.ORDER, 1),
    AMEND("PUT /api/v3/order/amend/keepPriority", "order.amend.keepPriority", Kind.SIGNED, 4),
    PLACE_OCO("POST /api/v3/orderList/oco", "orderList.place.oco", Kind.ORDER, 1),
    PLACE_OLD_OCO("POST /api/v3/order/oco", "orderList.place", Kind.ORDER, 1),
    CANCEL_LIST("DELETE /api/v3/orderList", "orderList.cancel", Kind.CANCEL, 1),

    ACCOUNT("GET /api/v3/account", "account.status", Kind.SIGNED, 20),
    COMMISSION("GET /api/v3/account/commission", "account.commission", Kind.SIGNED, 20),
    ORDER("GET /api/v3/order", "order.status", Kind.SIGNED, 4),
    OPEN_ORDERS("GET /api/v3/openOrders", "openOrders.status", Kind.SIGNED, 6),
    ALL_ORDERS("GET /api/v3/allOrders", "allOrders", Kind.SIGNED, 20),
    LIST("GET /api/v3/orderList", "orderList.status", Kind.SIGNED, 4),
    OPEN_LISTS("GET /api/v3/openOrderList", "openOrderLists.status", Kind.SIGNED, 6),
    ALL_LISTS("GET /api/v3/allOrderList", "allOrderLists", Kind.SIGNED, 20),
    OWN_TRADES("GET /api/v3/myTrades", "myTrades", Kind.SIGNED, 20),
    ORDER_COUNT("GET /api/v3/rateLimit/order", "account.rateLimits.orders", Kind.SIGNED, 40),

    SUBSCRIBE("", "userDataStream.subscribe.signature", Kind.SIGNED, 2),
    UNSUBSCRIBE("", "userDataStream.unsubscribe", Kind.PUBLIC, 2),
    SUBSCRIPTIONS("", "session.subscriptions", Kind.PUBLIC, 2),
    SESSION("", "session.status", Kind.PUBLIC, 2),
    LOGON("", "session.logon", Kind.SIGNED, 2),
    LOGOUT("", "session.logout", Kind.PUBLIC, 2),
    SUBSCRIBE_SESSION("", "userDataStream.subscribe", Kind.PUBLIC, 2),

    // Binance has removed these, so only a sandbox's scenario can bring them back.
    START_LISTENING("POST /api/v3/userDataStream", "userDataStream.start", Kind.LISTEN_KEY, 2),
    KEEP_LISTENING("PUT /api/v3/userDataStream", "userDataStream.ping", Kind.LISTEN_KEY, 2),
    STOP_LISTENING("DELETE /api/v3/userDataStream", "userDataStream.stop", Kind.LISTEN_KEY, 2),

    // Clients call these beside the spot API, and some do not start if one of them fails.
    TRADE_FEES("GET /sapi/v1/asset/tradeFee", "", Kind.SIGNED, 1),
    WALLET_COINS("GET /sapi/v1/capital/config/getall", "", Kind.SIGNED, 1),
    ASSET_DETAILS("GET /sapi/v1/asset/assetDetail", "", Kind.SIGNED, 1),
    HELD_ASSETS("POST /sapi/v3/asset/getUserAsset", "", Kind.SIGNED, 1),
    WALLET_VALUES("GET /sapi/v1/asset/wallet/balance", "", Kind.SIGNED, 1),
    FUNDING_ASSETS("POST /sapi/v1/asset/get-funding-asset", "", Kind.SIGNED, 1),
    KEY_RIGHTS("GET /sapi/v1/account/apiRestrictions", "", Kind.SIGNED, 1),
    ACCOUNT_STATUS("GET /sapi/v1/account/status", "", Kind.SIGNED, 1),
    TRADING_STATUS("GET /sapi/v1/account/apiTradingStatus", "", Kind.SIGNED, 1),
    ACCOUNT_PRODUCTS("GET /sapi/v1/account/info", "", Kind.SIGNED, 1),
    FEES_IN_BNB("GET /sapi/v1/bnbBurn", "", Kind.SIGNED, 1),
    SYSTEM_STATUS("GET /sapi/v1/system/status", "", Kind.PUBLIC, 1),
    DELISTINGS("GET /sapi/v1/spot/delist-schedule", "", Kind.PUBLIC, 1),
    MARGIN_PAIRS("GET /sapi/v1/margin/allPairs", "", Kind.PUBLIC, 1),
    ISOLATED_PAIRS("GET /sapi/v1/margin/isolated/allPairs", "", Kind.PUBLIC, 1),
    STOCKS("GET /sapi/v1/equity/market/exchangeInfo", "", Kind.PUBLIC, 1),
    STOCK_TOKENS("GET /sapi/v1/equity/market/tokenized-assets", "", Kind.PUBLIC, 1),
    OPTIONS("GET /eapi/v1/exchangeInfo", "", Kind.PUBLIC, 1),
    LINEAR_FUTURES("GET /fapi/v1/exchangeInfo", "", Kind.PUBLIC, 1),
    INVERSE_FUTURES("GET /dapi/v1/exchangeInfo", "", Kind.PUBLIC, 1);

    /** The first version of the API. */
    private static final Pattern REMOVED = Pattern.compile("\\w+ /api/v1/(?!exchangeInfo).*");

    private static final List<BinanceOperation> ALL = List.of(values());

    private final String route;
    private final String method;
    private final Kind kind;
    private final int weight;

    private enum Kind {
        PUBLIC,
        LISTEN_KEY,
        SIGNED,
        ORDER,
        CANCEL
    }

    BinanceOperation(String route, String method, Kind kind, int weight) {
        this.route = route;
        this.method = method;
        this.kind = kind;
        this.weight = weight;
    }

    /** The operation of a request such as {@code GET /api/v3/ping}. */
    public static BinanceOperation ofRoute(String route) {
        return find(BinanceOperation::route, route, 404);
    }

    /** The operation of a method, which can begin with the version. */
    public static BinanceOperation ofMethod(String method) {
        return find(BinanceOperation::method, method.startsWith("v3/") ? method.substring(3) : method, 400);
    }

    /** Empty if only the WebSocket API has the operation. */
    public String route() {
        return route;
    }

    /** Empty if only REST has the operation. */
    public String method() {
        return method;
    }

    public boolean isSigned() {
        return kind != Kind.PUBLIC && kind != Kind.LISTEN_KEY;
    }

    /** Such an operation needs an API key, but no signature. */
    public boolean isOfListenKey() {
        return kind == Kind.LISTEN_KEY;
    }

    public boolean cancels() {
        return kind == Kind.CANCEL;
    }

    /** Whether Binance charges the weight only if the request fails. */
    public boolean isFreeOnSuccess() {
        return kind == Kind.ORDER || kind == Kind.CANCEL;
    }

    /** Whether it belongs to the spot API. Binance counts the weight of its other APIs separately. */
    public boolean isSpot() {
        return !method.isEmpty() || route.contains(" /api/");
    }

    /**
     * Whether sending the same request again would have a further effect. A signature does not cover the path, so the
     * signature of a test order could be replayed to place a real one.
     */
    public boolean isUnsafeToReplay() {
        return kind == Kind.ORDER || this == TEST || this == CANCEL_ALL;
    }

    /** How many orders a request counts as for the order rate limit. */
    public int orders() {
        return this == PLACE_OCO || this == PLACE_OLD_OCO ? 2 : kind == Kind.ORDER ? 1 : 0;
    }

    /** The weight of a request, which grows with what it asks for. */
    public int weight(BinanceParameters parameters) {
        return switch (this) {
            case DEPTH -> {
                long levels = parameters.whole("limit", 100);
                yield levels <= 100 ? weight : levels <= 500 ? 25 : levels <= 1_000 ? 50 : 250;
            }
            case TICKER_24_HOURS -> symbols(parameters) <= 20 ? weight : symbols(parameters) <= 100 ? 40 : 80;
            case TICKER_OF_DAY, TICKER_OF_WINDOW -> weight * Math.min(50, symbols(parameters));
            case PRICE_TICKER, BOOK_TICKER -> parameters.has("symbol") ? weight : 4;
            case OPEN_ORDERS -> parameters.has("symbol") ? weight : 80;
            case OWN_TRADES -> parameters.has("orderId") ? 5 : weight;
            case TEST -> parameters.flag("computeCommissionRates", false) ? 20 : weight;
            default -> weight;
        };
    }

    private static int symbols(BinanceParameters parameters) {
        return parameters.has("symbol")
                ? 1
                : parameters.has("symbols") ? parameters.texts("symbols").size() : Integer.MAX_VALUE;
    }

    private static BinanceOperation find(Function<BinanceOperation, String> naming, String name, int status) {
        return ALL.stream()
                .filter(operation -> !name.isEmpty() && naming.apply(operation).equals(name))
                .findFirst()
                .orElseThrow(() -> REMOVED.matcher(name).matches()
                        ? BinanceError.removed(name + ", which Binance has removed")
                        : BinanceError.unknownCall(name).status(status));
    }
}
