package dev.bourse.sandbox.front;

import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;

/** Masks the keys that a program has brought along, so that a report can be passed on. Thread-safe. */
public final class ClientKeys {
    private static final String MASK = "***";
    private static final int MAX_KEYS = 100;

    /** A shorter one is a placeholder, and may be an ordinary word. */
    private static final int MIN_LENGTH = 8;

    /** A secret is never sent, so only its shape shows it: a word longer than any id of an order, or a line of PEM. */
    private static final Pattern SECRET =
            Pattern.compile("(?:^|(?<=\\\\n))[A-Za-z0-9+/]{64}(?=$|\\\\n)|(?=[0-9]*[A-Za-z])[A-Za-z0-9]{40,}");

    private final Set<String> keys = ConcurrentHashMap.newKeySet();

    void note(String key) {
        if (key.length() >= MIN_LENGTH && keys.size() < MAX_KEYS) {
            keys.add(key);
        }
    }

    /** The text without the keys that requests have had so far, and without words that look like a secret. */
    public String mask(String text) {
        String masked = text;
        for (String key : keys) {
            masked = masked.replace(key, MASK);
        }
        return SECRET.matcher(masked).replaceAll(MASK);
    }
}
