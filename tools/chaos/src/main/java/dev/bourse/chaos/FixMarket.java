package dev.bourse.chaos;

import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.List;

/** The instrument and the traders of a FIX scenario, through the REST API of a gateway. */
final class FixMarket {
    static final String SYMBOL = "ACMEUSD";
    static final int PRICE = 100;
    private static final long DEPOSIT = 10_000_000;
    private static final int TIMEOUT_MILLIS = 120_000;

    private final String api;
    private final String password;
    private final String operator;
    private final String currency;

    /** The access token and the API key of a trader. */
    record Login(String token, String key, String secret) {}

    /** Lists the instrument. */
    FixMarket(int gatewayPort, String operatorPassword) {
        this(gatewayPort, operatorPassword, "USD");
    }

    /** Lists it in another currency, for a market whose simulated traders have listed dollars. */
    FixMarket(int gatewayPort, String operatorPassword, String currency) {
        this.currency = currency;
        api = "http://127.0.0.1:" + gatewayPort + "/v1";
        password = operatorPassword;
        operator = signIn("operator");
        call("POST", "/assets", operator, JsonObject.of("symbol", currency, "decimals", 2));
        call("POST", "/assets", operator, JsonObject.of("symbol", "ACME", "decimals", 0));
        call(
                "POST",
                "/instruments",
                operator,
                JsonObject.of("symbol", SYMBOL, "base", "ACME", "quote", currency, "tickSize", "0.01", "lotSize", "1"));
        call("PUT", "/instruments/" + SYMBOL + "/phase", operator, JsonObject.of("phase", "continuous"));
    }

    /** Creates a verified trader with money and shares. */
    Login trader(String user) {
        call("POST", "/user", "", JsonObject.of("user", user, "password", password));
        String token = signIn(user);
        JsonObject passport = JsonObject.of(
                "type", "passport", "country", "CH", "fileName", "passport.pdf", "bytes", 1, "sha256", "0".repeat(64));
        int account = call(
                        "POST",
                        "/account",
                        token,
                        JsonObject.of("legalName", "Ada Example", "documents", JsonArray.of(passport)))
                .getInteger("account");
        call("PUT", "/verifications/" + account, operator, JsonObject.of("decision", "verified"));
        for (String asset : List.of(currency, "ACME")) {
            call(
                    "POST",
                    "/deposits",
                    operator,
                    JsonObject.of("account", account, "asset", asset, "amount", DEPOSIT, "reference", asset));
        }
        JsonObject key = call("POST", "/keys", token, JsonObject.of("label", "fix"));
        return new Login(token, key.getString("key"), key.getString("secret"));
    }

    /** Whether a trader has gained exactly these shares, and no open order holds any funds. */
    boolean hasGained(Login trader, long shares) {
        return HttpProbe.call("GET", api + "/account", trader.token(), "", TIMEOUT_MILLIS)
                .map(account -> new JsonObject(account)
                        .getJsonArray("balances").stream()
                                .map(JsonObject.class::cast)
                                .allMatch(balance -> balance.getString("held").matches("[0.]+")
                                        && (balance.getString("asset").equals(currency)
                                                || Long.parseLong(balance.getString("available")) == DEPOSIT + shares)))
                .orElse(false);
    }

    private String signIn(String user) {
        return call("POST", "/session", "", JsonObject.of("user", user, "password", password))
                .getString("accessToken");
    }

    private JsonObject call(String method, String path, String token, JsonObject body) {
        return new JsonObject(HttpProbe.call(method, api + path, token, body.encode(), TIMEOUT_MILLIS)
                .orElseThrow(() -> new IllegalStateException(method + " " + api + path + " failed")));
    }
}
