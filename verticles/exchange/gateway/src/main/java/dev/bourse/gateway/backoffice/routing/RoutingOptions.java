package dev.bourse.gateway.backoffice.routing;

import dev.bourse.platform.config.Settings;
import dev.bourse.platform.http.AccessPolicy;
import dev.bourse.platform.http.Origin;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The options of routing.
 *
 * @param markets {@code routing.markets}, {@code routing.fees}: the markets of other venues
 * @param web {@code routing.web}: the source of their books, empty for the cluster
 * @param timeout {@code routing.book-timeout}: of a request for a book
 * @param maxOpen {@code routing.max-orders}: open parent orders of an account
 */
public record RoutingOptions(List<Market> markets, Optional<Origin> web, Duration timeout, int maxOpen) {
    private static final Pattern MARKET = Pattern.compile("([^=]{1,16})=(?!bourse:)([a-z0-9-]+):(\\S{1,32})");
    private static final Pattern FEE = Pattern.compile("([a-z0-9-]+)=(\\d{1,3})");

    /** The market with the given symbol at a venue trades the same assets as an instrument of Bourse. */
    public record Market(String instrument, String venue, String symbol, int feeBps) {}

    /** Reads the options. A value that is not allowed becomes a fault of the settings. */
    public static RoutingOptions from(Settings settings) {
        Optional<String> address = settings.text("routing.web");
        Optional<Origin> web = address.flatMap(Origin::of);
        web.ifPresent(origin -> AccessPolicy.requirePublic(settings, "routing.web"));
        if (address.isPresent() && web.isEmpty()) {
            reject(settings, "routing.web", address.get(), "http://127.0.0.1:8080");
        }
        return new RoutingOptions(
                markets(settings),
                web,
                settings.duration("routing.book-timeout", "500ms", "10ms", "1m"),
                settings.integer("routing.max-orders", 20, 1, 1_000));
    }

    private static List<Market> markets(Settings settings) {
        Map<String, Integer> fees = new HashMap<>();
        entries(settings, "routing.fees", FEE, "coinbase=60")
                .forEach(fee -> fees.put(fee.group(1), Integer.valueOf(fee.group(2))));
        Map<String, Market> markets = new TreeMap<>();
        for (Matcher entry : entries(settings, "routing.markets", MARKET, "BTCUSD=coinbase:BTC-USD")) {
            String venue = entry.group(2);
            Market market = new Market(entry.group(1), venue, entry.group(3), fees.getOrDefault(venue, 0));
            if (!fees.containsKey(venue)) {
                settings.fault(
                        "routing.fees",
                        "must include the taker fee for " + venue + " in basis points, such as " + venue + "=40");
            }
            if (markets.put(market.instrument() + "=" + venue, market) != null) {
                settings.fault(
                        "routing.markets",
                        market.instrument() + " must have only one market at " + venue + ", but has two");
            }
        }
        return List.copyOf(markets.values());
    }

    private static List<Matcher> entries(Settings settings, String key, Pattern form, String example) {
        List<Matcher> entries = new ArrayList<>();
        for (String text : settings.list(key, List.of())) {
            Matcher entry = form.matcher(text);
            if (entry.matches()) {
                entries.add(entry);
            } else {
                reject(settings, key, text, example);
            }
        }
        return entries;
    }

    private static void reject(Settings settings, String key, String value, String example) {
        settings.fault(key, "must be a value such as " + example + ", but is '" + value + "'");
    }
}
