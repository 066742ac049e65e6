package dev.bourse.platform.cache;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The version of a partition's copy in Redis.
 *
 * @param epoch the epoch of the owner that wrote it
 * @param batch the last batch whose changes it includes
 */
record CachePosition(long epoch, long batch) {
    private static final Pattern FORM = Pattern.compile("(\\d{1,18})/(\\d{1,18})");

    /** Reads the text in Redis. An unknown text counts as older than every position. */
    static CachePosition parse(String text) {
        Matcher matcher = FORM.matcher(text);
        return matcher.matches()
                ? new CachePosition(Long.parseLong(matcher.group(1)), Long.parseLong(matcher.group(2)))
                : new CachePosition(0, 0);
    }

    /** The text in Redis. */
    @Override
    public String toString() {
        return epoch + "/" + batch;
    }
}
