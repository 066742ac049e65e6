package dev.bourse.standalone.participants;

import dev.bourse.gateway.users.InternalUsers.Credentials;
import io.vertx.core.Future;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;

/**
 * Lists the stocks, and opens accounts with money and shares for the participants. It uses the gateway's calls like an
 * operator. Existing assets, instruments and accounts stay as they are.
 */
final class MarketSetup {
    private static final String MONEY = "1000000000";
    private static final String SHARES = "10000000";
    /** Amount up to which transfers are approved at once. */
    private static final String APPROVED = "10000";

    private static final JsonObject DOCUMENTS = new JsonObject()
            .put(
                    "documents",
                    new JsonArray()
                            .add(new JsonObject()
                                    .put("type", "passport")
                                    .put("country", "CH")
                                    .put("fileName", "simulated.pdf")
                                    .put("bytes", 1)
                                    .put("sha256", "0".repeat(64))));

    private final GatewayCalls calls;
    private final Credentials operator;

    MarketSetup(GatewayCalls calls, Credentials operator) {
        this.calls = calls;
        this.operator = operator;
    }

    /** Lists the missing stocks and sets their phase to that of the market. */
    Future<Void> list(List<Stock> stocks) {
        return calls.call(operator, "GET", "/v1/assets", null)
                .compose(known -> {
                    Set<String> assets = symbols(known.getJsonArray("assets"), "");
                    return addMoney(assets)
                            .compose(money -> each(stocks, stock -> addAsset(assets, stock.symbol(), 0)));
                })
                .compose(added -> calls.call(operator, "GET", "/v1/instruments", null))
                .compose(known -> {
                    Set<String> instruments = symbols(known.getJsonArray("instruments"), "");
                    return each(
                            stocks,
                            stock -> instruments.contains(stock.symbol())
                                    ? Future.succeededFuture()
                                    : calls.call(operator, "POST", "/v1/instruments", instrument(stock)));
                })
                .compose(added -> calls.call(operator, "GET", "/v1/calendar", null))
                .compose(calendar -> synchronise(stocks, calendar.getString("phase")));
    }

    /** Moves closed stocks to the current phase of the market. They then follow the calendar. */
    private Future<Void> synchronise(List<Stock> stocks, String phase) {
        return calls.call(operator, "GET", "/v1/instruments", null).compose(known -> {
            Set<String> closed = symbols(known.getJsonArray("instruments"), "closed");
            return each(
                    stocks,
                    stock -> closed.contains(stock.symbol()) && !phase.equals("closed")
                            ? enter(stock, phase)
                            : Future.succeededFuture());
        });
    }

    /** Opens a participant's account with money and with shares of these stocks. */
    Future<Void> fund(Credentials participant, List<Stock> stocks) {
        return account(participant).compose(account -> {
            int number = account.getInteger("account");
            Set<String> held = new HashSet<>();
            account.getJsonArray("balances").forEach(balance -> held.add(((JsonObject) balance).getString("asset")));
            return verify(account)
                    .compose(verified -> deposit(number, Stock.CURRENCY, MONEY, held))
                    .compose(money -> each(stocks, stock -> deposit(number, stock.symbol(), SHARES, held)));
        });
    }

    private Future<JsonObject> account(Credentials participant) {
        return calls.call(participant, "GET", "/v1/account", null)
                .recover(failure -> failure instanceof RejectedCall refused
                                && Set.of("no-account", "unknown-account").contains(refused.code())
                        ? calls.call(participant, "POST", "/v1/account", DOCUMENTS)
                        : Future.failedFuture(failure));
    }

    private Future<?> verify(JsonObject account) {
        return account.getString("verification").equals("verified")
                ? Future.succeededFuture()
                : calls.call(
                        operator,
                        "PUT",
                        "/v1/verifications/" + account.getInteger("account"),
                        new JsonObject().put("decision", "verified"));
    }

    /** The reference contains the asset, so a repeated call makes no second deposit. */
    private Future<?> deposit(int account, String asset, String amount, Set<String> held) {
        return held.contains(asset)
                ? Future.succeededFuture()
                : calls.call(
                        operator,
                        "POST",
                        "/v1/deposits",
                        new JsonObject()
                                .put("account", account)
                                .put("asset", asset)
                                .put("amount", amount)
                                .put("reference", "first " + asset));
    }

    private Future<?> enter(Stock stock, String phase) {
        return calls.call(
                operator, "PUT", "/v1/instruments/" + stock.symbol() + "/phase", new JsonObject().put("phase", phase));
    }

    /** Adds the currency. Transfers of small amounts need no operator. */
    private Future<?> addMoney(Set<String> known) {
        return known.contains(Stock.CURRENCY)
                ? Future.succeededFuture()
                : addAsset(known, Stock.CURRENCY, Stock.CURRENCY_DECIMALS)
                        .compose(added -> calls.call(
                                operator,
                                "PUT",
                                "/v1/assets/" + Stock.CURRENCY + "/approvalLimit",
                                new JsonObject().put("amount", APPROVED)));
    }

    private Future<?> addAsset(Set<String> known, String symbol, int decimals) {
        return known.contains(symbol)
                ? Future.succeededFuture()
                : calls.call(
                        operator,
                        "POST",
                        "/v1/assets",
                        new JsonObject().put("symbol", symbol).put("decimals", decimals));
    }

    private static JsonObject instrument(Stock stock) {
        return new JsonObject()
                .put("symbol", stock.symbol())
                .put("base", stock.symbol())
                .put("quote", Stock.CURRENCY)
                .put("tickSize", Stock.TICK)
                .put("referencePrice", Stock.price(stock.openingTicks()))
                .put("lotSize", "1");
    }

    /**
     * Returns the symbols of the documents in a phase that are not delisted. If the phase is empty, it returns all
     * symbols.
     */
    private static Set<String> symbols(JsonArray documents, String phase) {
        Set<String> symbols = new HashSet<>();
        documents.forEach(document -> {
            JsonObject json = (JsonObject) document;
            boolean listed = !json.getBoolean("delisted", false);
            if (phase.isEmpty() || (listed && phase.equals(json.getString("phase")))) {
                symbols.add(json.getString("symbol"));
            }
        });
        return symbols;
    }

    /** Runs the action for one element after the other. */
    private static <T> Future<Void> each(List<T> all, Function<T, Future<?>> action) {
        Future<?> done = Future.succeededFuture();
        for (T one : all) {
            done = done.compose(before -> action.apply(one));
        }
        return done.mapEmpty();
    }
}
