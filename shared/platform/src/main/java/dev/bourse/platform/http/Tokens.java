package dev.bourse.platform.http;

import dev.bourse.platform.config.Settings;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiPredicate;

/**
 * Tokens by vendor. Without any token, all vendors have access. Otherwise only vendors with the right token have it.
 */
public final class Tokens implements BiPredicate<String, String> {
    private final Map<String, byte[]> byVendor;

    private Tokens(Map<String, byte[]> byVendor) {
        this.byVendor = byVendor;
    }

    /**
     * Parses {@code vendor=token,vendor=token}. A blank text means no tokens.
     *
     * @throws IllegalArgumentException if the text has another form. The message contains no token
     */
    public static Tokens parse(String text) {
        Map<String, byte[]> tokens = new HashMap<>();
        for (String part : text.split(",")) {
            int sign = part.indexOf('=');
            String vendor = part.substring(0, Math.max(sign, 0)).strip();
            String token = part.substring(sign + 1).strip();
            if (!part.isBlank() && (vendor.isEmpty() || token.isEmpty())) {
                throw new IllegalArgumentException("must have the form vendor=token,vendor=token");
            }
            if (!part.isBlank()) {
                tokens.put(vendor, token.getBytes(StandardCharsets.UTF_8));
            }
        }
        return new Tokens(tokens);
    }

    /** Reads a secret setting. An invalid value becomes a fault of the settings. */
    public static Tokens from(Settings settings, String key) {
        try {
            return parse(settings.secret(key).orElse(""));
        } catch (IllegalArgumentException wrong) {
            settings.fault(key, String.valueOf(wrong.getMessage()));
            return parse("");
        }
    }

    /** The vendor with this token. */
    public Optional<String> vendor(String token) {
        return byVendor.keySet().stream().filter(vendor -> test(vendor, token)).min(Comparator.naturalOrder());
    }

    /** The vendors that have a token. */
    public Set<String> vendors() {
        return Set.copyOf(byVendor.keySet());
    }

    /** Whether no vendor needs a token. */
    public boolean isOpen() {
        return byVendor.isEmpty();
    }

    /** Compares in constant time, so that the duration reveals nothing about the correct token. */
    @Override
    public boolean test(String vendor, String token) {
        byte[] expected = byVendor.get(vendor);
        return isOpen()
                || (expected != null && MessageDigest.isEqual(expected, token.getBytes(StandardCharsets.UTF_8)));
    }
}
