package dev.bourse.data.feed;

import dev.bourse.data.venue.Venue;
import dev.bourse.platform.config.MarketOptions;
import dev.bourse.platform.config.Plugins;
import dev.bourse.platform.config.Settings;
import dev.bourse.platform.config.SharedSettings;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Creates the feeds that {@code data.feed} names. */
public final class Feeds {
    /** Setting with the names of the feeds, or the path of one file. */
    public static final String SETTING = "data.feed";

    /** The name of the feed that generates ticks, which is the default. */
    public static final String GENERATOR = "generator";

    /** The name of the feed that the exchange's adapter installs. */
    public static final String EXCHANGE = "exchange";

    private Feeds() {}

    /**
     * The configured feeds. Faults are reported to the settings.
     *
     * @param own replaces the installed feed of the same name, and is the default
     */
    public static List<Feed> configured(Settings settings, Optional<Feed> own) {
        Map<String, Feed> known = new TreeMap<>();
        Plugins.installed().load(Feed.class).forEach(feed -> known.put(feed.name(), feed));
        Venue.ALL.stream().map(VenueFeed::new).forEach(feed -> known.put(feed.name(), feed));
        own.ifPresent(feed -> known.put(feed.name(), feed));
        MarketOptions market = MarketOptions.from(settings);
        // Without a market file or an exchange in this process, this may be an analysis that has no market at all.
        boolean real = market.file().isPresent() || (own.isPresent() && !market.simulated());
        List<Feed> chosen = new ArrayList<>();
        for (String name : names(settings.text(SETTING, own.map(Feed::name).orElse(GENERATOR)))) {
            Feed feed = known.get(venueOf(name).orElse(name));
            if (feed == null && name.equals(EXCHANGE)) {
                settings.fault(
                        SETTING,
                        "is 'exchange', but this jar cannot read an exchange."
                                + " Run the bourse-exchange-data fat jar instead");
            } else if (feed == null) {
                settings.fault(
                        SETTING, "must be one of " + known.keySet() + " or the path of a file, but is '" + name + "'");
            } else if (real && feed.name().equals(GENERATOR)) {
                settings.fault(
                        SETTING,
                        "'" + name + "' is not allowed in a real market, because it generates synthetic trades."
                                + " Use exchange");
            } else if (!chosen.contains(feed)) {
                feed.configure(settings);
                chosen.add(feed);
            }
        }
        known.values().stream()
                .filter(feed -> !chosen.contains(feed))
                .forEach(feed -> settings.checkUnused(feed::configure));
        return List.copyOf(chosen);
    }

    /** The symbols in entries such as {@code coinbase:BTC-USD+ETH-USD}. An entry without any gives an empty symbol. */
    static List<String> markets(Settings settings, String venue) {
        return SharedSettings.feeds(settings.text(SETTING, GENERATOR)).stream()
                .filter(entry -> venueOf(entry).equals(Optional.of(venue)))
                .flatMap(entry -> Stream.of(entry.replaceFirst(venue + ":?", "").split("\\+", -1)))
                .map(symbol -> symbol.toUpperCase(Locale.ROOT))
                .distinct()
                .toList();
    }

    private static Optional<String> venueOf(String entry) {
        return Stream.concat(Venue.ALL.stream().map(venue -> venue.profile().name()), Stream.of(AlpacaFeed.NAME))
                .filter(name -> entry.equals(name) || entry.startsWith(name + ":"))
                .findFirst();
    }

    /** The file in {@code data.feed}, empty if the setting is not a path. */
    static Optional<Path> file(Settings settings) {
        String value = settings.text(SETTING, GENERATOR);
        return isPath(value) ? Optional.of(Path.of(value)) : Optional.empty();
    }

    /** The entries in a value of {@code data.feed}. A path stands for the feed {@code file}. */
    public static List<String> names(String value) {
        return isPath(value) ? List.of(FileFeed.NAME) : SharedSettings.feeds(value);
    }

    /** Whether a feed delivers the ticks of a running market, as opposed to a file or the generator. */
    public static boolean isLive(String name) {
        return !name.equals(GENERATOR) && !name.equals(FileFeed.NAME);
    }

    /**
     * Describes where the ticks come from. One live feed can continue the analysis of another. Generated prices would
     * corrupt it, and the stored position in a file is meaningless for another file.
     */
    public static String source(List<Feed> feeds) {
        if (feeds.isEmpty() || feeds.stream().map(Feed::name).anyMatch(Feeds::isLive)) {
            return "a live feed";
        }
        return feeds.getFirst() instanceof FileFeed file ? file.describe() : "the generator";
    }

    private static boolean isPath(String value) {
        return !SharedSettings.FEED.matcher(value.strip()).matches()
                && !value.contains(",")
                && (value.contains("/") || value.contains("\\") || value.contains("."));
    }
}
