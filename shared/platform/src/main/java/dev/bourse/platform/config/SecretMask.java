package dev.bourse.platform.config;

import java.util.regex.Pattern;

/**
 * Masks secrets in texts that are printed or logged. It masks user and password in URLs, and parameters whose name or
 * value looks like a key.
 */
public final class SecretMask {
    static final String MASK = "********";

    private static final Pattern USER = Pattern.compile("(?<=://)[^/?#\\s@]*@");
    /** An indicator with numeric parameters and a bar size, such as {@code rsi:14@5m}. */
    private static final String INDICATOR =
            "[\\w-]+(?::\\d{1,4}(?:\\.\\d+)?){1,9}@(?:\\d+(?:\\.\\d+)?[a-z]{1,3}|session)(?![^,;\\s])";

    /** User and password in addresses without a scheme, such as {@code user:password@host:80}. */
    private static final Pattern USER_OF_HOST =
            Pattern.compile("(?<![^,;\\s])(?!(?:[\\w.-]+=)?" + INDICATOR + ")[^\\s,;:/@]+:[^\\s,;/@]+@(?=[\\w\\[])");

    /** A name that starts with {@code ^} is a derived topic, as in {@code ^SIGNAL=KO-PEP}. */
    private static final Pattern NAMED =
            Pattern.compile("(?i)(?<![\\w.~^-])([\\w.~-]*(?:key|token|secret|passw|pwd|pass|auth|signature|sig|"
                    + "credential|session|appid)[\\w.~-]*=)"
                    + "[^&;,#\\s'\")]+");
    /** A mix of letters and digits that is longer than a word. */
    private static final Pattern RANDOM =
            Pattern.compile("([?&;][\\w.~-]+=)(?=[^&;,#\\s]*[0-9])(?=[^&;,#\\s]*[A-Za-z])[\\w%+/.~=-]{16,}");

    private static final Pattern SECRET = Pattern.compile("(?i).*(?:password|token|secret)");

    private SecretMask() {}

    /** The text with a mask in place of each secret. */
    public static String text(String text) {
        String masked = USER.matcher(text).replaceAll(MASK + "@");
        masked = USER_OF_HOST.matcher(masked).replaceAll(MASK + "@");
        masked = NAMED.matcher(masked).replaceAll("$1" + MASK);
        return RANDOM.matcher(masked).replaceAll("$1" + MASK);
    }

    /** Masks the value of a setting. If the key names a secret, it masks the whole value. */
    static String value(String key, String text) {
        return SECRET.matcher(key).matches() && !text.isEmpty() ? MASK : text(text);
    }
}
