package dev.bourse.sandbox.scenario;

import dev.bourse.sandbox.scenario.VenuePairs.Pair;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Invents what a venue's list of pairs lacks. Each asset gets one price in dollars, so the prices of all pairs agree.
 * Those of well-known assets are round figures of 2024.
 */
final class CoinPrices {
    private static final Map<String, Double> MONEY = table("""
            USD 1, USDT 1, USDC 1, FDUSD 1, TUSD 1, BUSD 1, DAI 1, USDP 1, PAX 1, USD1 1, USDE 1, EUR 1.1, EURI 1.1,
            AEUR 1.1, GBP 1.3, AUD 0.67, JPY 0.0067, TRY 0.03, BRL 0.18, ARS 0.001, MXN 0.055, COP 0.00025, ZAR 0.055,
            PLN 0.25, RON 0.22, CZK 0.043, UAH 0.025, RUB 0.011, NGN 0.00065, IDR 0.000063, IDRT 0.000063,
            BIDR 0.000063""");
    private static final Map<String, Double> COINS = table("""
            BTC 60000, WBTC 60000, ETH 3000, WBETH 3100, BNB 550, SOL 150, XRP 0.55, ADA 0.4, DOGE 0.12, TRX 0.13,
            LINK 13, LTC 70, AVAX 28, DOT 6, SHIB 0.000017, PEPE 0.00001, BCH 380, XLM 0.1, SUI 1, TON 6, ATOM 6,
            NEAR 5, UNI 8, ETC 22, FIL 4, APT 7, ARB 0.7, OP 1.7, AAVE 100, POL 0.4, MATIC 0.5, HBAR 0.07, ICP 9,
            ALGO 0.14, XMR 160, ZEC 30, PAXG 2400""");
    private static final Set<String> COMMON = Set.of("BTC", "ETH", "BNB");

    /** A venue chooses the tick so that a price has four or five digits. */
    private static final int LEAST_USUAL_TICKS = 2_000;

    private static final int USUAL_TICKS_RANGE = 18_000;
    private static final int MIN_TICKS = 200;
    /** An invented price can rise or fall by this factor before it reaches a filter. */
    private static final double ROOM = 3;

    private final Map<String, Double> dollars = new HashMap<>(COINS);

    CoinPrices(List<Pair> pairs) {
        dollars.putAll(MONEY);
        for (Pair pair : pairs) {
            if (isMoney(pair.base())) {
                dollars.putIfAbsent(pair.quote(), usual(pair.base()) / suggested(pair));
            }
        }
        // Any other asset in which prices are paid is most likely a new stablecoin.
        pairs.forEach(pair -> dollars.putIfAbsent(pair.quote(), 1.0));
        pairs.stream()
                .collect(Collectors.groupingBy(Pair::base))
                .forEach((base, ofBase) -> dollars.putIfAbsent(base, invent(ofBase)));
    }

    static boolean isMoney(String asset) {
        return MONEY.containsKey(asset);
    }

    /** Whether most traders hold some of a coin. */
    static boolean isCommon(String asset) {
        return COMMON.contains(asset);
    }

    /** The usual value of an order in dollars, which ranks the pairs by their volume. */
    static double usualOrder(String asset) {
        return isCommon(asset) ? 3_000 : isMoney(asset) || COINS.containsKey(asset) ? 1_000 : 200;
    }

    /** The price of a well-known asset in dollars, and 1 for any other. */
    static double usual(String asset) {
        return COINS.getOrDefault(asset, MONEY.getOrDefault(asset, 1.0));
    }

    /** The price of an asset in dollars. */
    double of(String asset) {
        return dollars.getOrDefault(asset, 1.0);
    }

    private double invent(List<Pair> ofBase) {
        Pair main = ofBase.stream().min(Pair.MAIN_FIRST).orElseThrow();
        double price = suggested(main) * of(main.quote());
        for (Pair pair : ofBase) {
            double least = Math.max(MIN_TICKS * pair.tick().doubleValue(), ROOM * pair.lowest());
            price = Math.max(price, least * of(pair.quote()));
        }
        for (Pair pair : ofBase) {
            price = Math.min(price, Math.max(pair.highest() / ROOM, middle(pair)) * of(pair.quote()));
        }
        return price;
    }

    /** A price that fits the tick and the filter of a pair. */
    static double suggested(Pair pair) {
        int ticks = LEAST_USUAL_TICKS + Math.floorMod(pair.base().hashCode() * 7_919L, USUAL_TICKS_RANGE);
        double price = ticks * pair.tick().doubleValue();
        return price > ROOM * pair.lowest() && price < pair.highest() / ROOM ? price : middle(pair);
    }

    private static double middle(Pair pair) {
        return Math.sqrt(pair.lowest() * pair.highest());
    }

    private static Map<String, Double> table(String text) {
        return Arrays.stream(text.split(",\\s", -1))
                .map(entry -> entry.split(" ", -1))
                .collect(Collectors.toUnmodifiableMap(entry -> entry[0], entry -> Double.valueOf(entry[1])));
    }
}
