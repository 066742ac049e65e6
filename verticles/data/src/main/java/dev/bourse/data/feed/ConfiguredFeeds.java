package dev.bourse.data.feed;

import dev.bourse.platform.config.Settings;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * The feeds of a configuration, and the settings that each of them has read.
 *
 * @param feeds not yet started
 * @param settings the texts of the settings by the name of the feed, then by their key
 */
public record ConfiguredFeeds(List<Feed> feeds, Map<String, Map<String, String>> settings) {
    /** Copies both. */
    public ConfiguredFeeds {
        feeds = List.copyOf(feeds);
        settings = Map.copyOf(settings);
    }

    /** Reads the settings, see {@link Feeds#configured}. */
    public static ConfiguredFeeds from(Settings settings, Optional<Feed> own) {
        List<Feed> feeds = Feeds.configured(settings, own);
        return new ConfiguredFeeds(
                feeds,
                feeds.stream()
                        .collect(Collectors.toMap(
                                Feed::name, feed -> settings.live().texts(feed::configure))));
    }

    /** Whether another configuration has this feed with the same settings, so that it can continue. */
    public boolean equalIn(ConfiguredFeeds other, Feed feed) {
        Map<String, String> own = settings.get(feed.name());
        return own != null && own.equals(other.settings.get(feed.name()));
    }
}
