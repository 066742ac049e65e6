package dev.bourse.platform.config;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Decides what the configuration in Redis may contain. Being able to change it must not give access to the machines, so
 * it accepts only the settings that are marked in {@code settings.properties}. A new setting is local until it is
 * marked.
 */
public final class SharedSettings {
    /** An entry of {@code data.feed} that is the name of a feed, with or without markets, and therefore no path. */
    public static final Pattern FEED = Pattern.compile("[a-z][a-z0-9-]*(:.*)?");

    private static final String LOCALLY = "set it as an option, in the environment or in a file";

    private SharedSettings() {}

    /** Why Redis must not have this value, as a sentence that begins with the key. It never repeats the value. */
    public static Optional<String> refusal(String key, String value) {
        if (!Setting.isShared(key)) {
            return Optional.of(key + " cannot be changed remotely, " + LOCALLY
                    + ". See docs/reference/settings.md for the shared settings");
        }
        if (key.equals("data.feed") && !namesFeeds(value)) {
            return Optional.of(key + " can only be set to feed names remotely. To use a file, " + LOCALLY);
        }
        // log.levels is exempt, because a logger's name and level can look like a password parameter.
        boolean secret = !key.equals("log.levels") && !SecretMask.text(value).equals(value);
        return secret
                ? Optional.of(key + " contains a secret, set it in the environment or in a file that only its"
                        + " owner can read")
                : Optional.empty();
    }

    /**
     * The entries of {@code data.feed}. Names of feeds are in lower case, so {@code a:X,Y} is the same as
     * {@code a:X+Y}.
     */
    public static List<String> feeds(String value) {
        List<String> feeds = new ArrayList<>();
        for (String entry : value.strip().split("\\s*,\\s*", -1)) {
            boolean symbol = entry.matches("[A-Z0-9][A-Z0-9./_+-]*")
                    && !feeds.isEmpty()
                    && feeds.getLast().contains(":");
            if (!entry.isEmpty()) {
                feeds.add(symbol ? feeds.removeLast() + "+" + entry : entry);
            }
        }
        return feeds;
    }

    private static boolean namesFeeds(String value) {
        return value.isBlank() || feeds(value).stream().allMatch(FEED.asMatchPredicate());
    }
}
