package dev.bourse.binance.trading;

import static dev.bourse.binance.protocol.BinanceNumbers.ZERO;
import static dev.bourse.binance.protocol.BinanceNumbers.decimal;

import dev.bourse.binance.protocol.BinanceError;
import dev.bourse.binance.protocol.BinanceNumbers;
import dev.bourse.binance.protocol.BinanceRequest;
import dev.bourse.binance.protocol.BinanceRequest.Action;
import dev.bourse.dialect.AccountTrader;
import dev.bourse.dialect.TradingVenue;
import dev.bourse.gateway.model.Account;
import dev.bourse.gateway.model.Asset;
import dev.bourse.gateway.model.ListedInstrument;
import io.vertx.core.json.JsonObject;
import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;

/**
 * Answers the queries of Binance's wallet API. An account has only a spot wallet, and nothing enters or leaves it
 * through this API.
 */
public final class WalletOperations {
    private static final Set<String> FIAT = Set.of("AUD", "BRL", "CAD", "CHF", "EUR", "GBP", "JPY", "TRY", "USD");

    private final TradingVenue venue;

    public WalletOperations(TradingVenue venue) {
        this.venue = venue;
    }

    /** All assets, with the account's balances. */
    public Action coins(BinanceRequest request) {
        return read(
                request,
                account -> venue.assets().stream()
                        .map(asset -> balance(account, asset)
                                .put("coin", asset.symbol())
                                .put("name", asset.symbol())
                                .put("ipoing", ZERO)
                                .put("storage", ZERO)
                                .put("isLegalMoney", FIAT.contains(asset.symbol()))
                                .put("trading", true)
                                .put("depositAllEnable", false)
                                .put("withdrawAllEnable", false)
                                .put("networkList", List.of()))
                        .toList());
    }

    /** The terms of deposits and withdrawals, by asset. */
    public Action assetDetails(BinanceRequest request) {
        JsonObject closed = JsonObject.of("minWithdrawAmount", ZERO, "withdrawFee", 0)
                .put("depositStatus", false)
                .put("withdrawStatus", false);
        JsonObject details = new JsonObject();
        chosen(request).forEach(asset -> details.put(asset.symbol(), closed));
        return Action.answering(details);
    }

    /** The balances that are not zero. */
    public Action heldAssets(BinanceRequest request) {
        List<Asset> assets = chosen(request);
        Map<String, BigDecimal> prices =
                request.parameters().flag("needBtcValuation", false) ? pricesIn("BTC") : Map.of();
        return read(
                request,
                account -> assets.stream()
                        .filter(asset -> account.balance(asset).total() != 0)
                        .map(asset -> balance(account, asset)
                                .put("asset", asset.symbol())
                                .put("btcValuation", value(account, List.of(asset), prices)))
                        .toList());
    }

    /** What each wallet is worth. */
    public Action values(BinanceRequest request) {
        String quote = request.parameters().text("quoteAsset", "BTC");
        if (venue.assets().stream().noneMatch(asset -> asset.symbol().equals(quote))) {
            throw BinanceError.invalid("quoteAsset").because("quoteAsset must be a listed asset, but is " + quote);
        }
        return read(
                request,
                account -> List.of(JsonObject.of("activate", true, "walletName", "Spot")
                        .put("balance", value(account, List.copyOf(venue.assets()), pricesIn(quote)))));
    }

    /** What the caller's key may do through this API. */
    public Action keyRights(BinanceRequest request) {
        return read(
                request,
                account -> allFalse(
                                "enableWithdrawals",
                                "enableInternalTransfer",
                                "permitsUniversalTransfer",
                                "enableMargin",
                                "enableFutures",
                                "enableVanillaOptions",
                                "enablePortfolioMarginTrading",
                                "enableFixApiTrade",
                                "enableFixReadOnly")
                        .put("ipRestrict", request.caller().isBoundToNetworks())
                        .put("enableReading", true)
                        .put("enableSpotAndMarginTrading", request.trader().mayPlace(account)));
    }

    /** "Normal", unless the account cannot trade. */
    public Action accountStatus(BinanceRequest request) {
        return read(
                request, account -> JsonObject.of("data", AccountTrader.isActive(account) ? "Normal" : "Restricted"));
    }

    /** Whether trading is locked. Bourse has no indicators that would lock it. */
    public Action tradingStatus(BinanceRequest request) {
        return read(
                request,
                account -> JsonObject.of(
                        "data",
                        JsonObject.of("isLocked", !AccountTrader.isActive(account), "plannedRecoverTime", 0)
                                .put("triggerCondition", new JsonObject())
                                .put("updateTime", BinanceNumbers.millis(venue.marketMicros()))));
    }

    /** Which products an account has beside spot trading. */
    public Action products() {
        return Action.answering(
                allFalse("isMarginEnabled", "isFutureEnabled", "isOptionsEnabled", "isPortfolioMarginRetailEnabled")
                        .put("vipLevel", 0));
    }

    private static Action read(BinanceRequest request, Function<Account, Object> query) {
        return () -> request.trader().read(query);
    }

    private List<Asset> chosen(BinanceRequest request) {
        String wanted = request.parameters().textOrEmpty("asset");
        return venue.assets().stream()
                .filter(asset -> wanted.isEmpty() || asset.symbol().equals(wanted))
                .toList();
    }

    private static JsonObject balance(Account account, Asset asset) {
        return JsonObject.of("free", decimal(asset, account.balance(asset).available()))
                .put("locked", decimal(asset, account.balance(asset).held()))
                .put("freeze", ZERO)
                .put("withdrawing", ZERO)
                .put("ipoable", ZERO);
    }

    /** The last prices of the assets that trade against the quote asset, or against one that does. */
    private Map<String, BigDecimal> pricesIn(String quote) {
        Map<String, BigDecimal> prices = new HashMap<>(Map.of(quote, BigDecimal.ONE));
        for (int round = 0; round < 2; round++) {
            Map<String, BigDecimal> known = Map.copyOf(prices);
            for (ListedInstrument pair : venue.instruments()) {
                if (pair.hasDecimalPrices() && pair.lastPrice() > 0) {
                    BigDecimal last = pair.tick().times(pair.lastPrice());
                    BigDecimal ofBase = known.get(pair.base().symbol());
                    BigDecimal ofQuote = known.get(pair.quote().symbol());
                    if (ofQuote != null) {
                        prices.putIfAbsent(pair.base().symbol(), ofQuote.multiply(last));
                    } else if (ofBase != null) {
                        prices.putIfAbsent(pair.quote().symbol(), ofBase.divide(last, MathContext.DECIMAL128));
                    }
                }
            }
        }
        return prices;
    }

    private static String value(Account account, List<Asset> assets, Map<String, BigDecimal> prices) {
        return decimal(assets.stream()
                .map(asset -> asset.step()
                        .times(account.balance(asset).total())
                        .multiply(prices.getOrDefault(asset.symbol(), BigDecimal.ZERO)))
                .reduce(BigDecimal.ZERO, BigDecimal::add)
                .setScale(BinanceNumbers.PLACES, RoundingMode.HALF_EVEN));
    }

    private static JsonObject allFalse(String... names) {
        JsonObject flags = new JsonObject();
        List.of(names).forEach(name -> flags.put(name, false));
        return flags;
    }
}
