package dev.bourse.platform.http;

import dev.bourse.platform.config.Settings;
import io.vertx.core.net.ClientSSLOptions;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The origin of a page or a server, such as {@code https://bourse.example.org:8443}. It has no path, and no port if
 * that is the default of the scheme.
 *
 * @param text the origin as a browser writes it in the header {@code Origin}
 */
public record Origin(String text) {
    private static final Pattern FORMAT =
            Pattern.compile("(https?)://([a-z0-9_](?:[a-z0-9._-]*[a-z0-9_])?|\\[[0-9a-f:.]+])(?::(\\d{1,5}))?");

    private static final Set<String> LOOPBACK = Set.of("127.0.0.1", "localhost", "[::1]");

    /** Parses an origin. Empty if no browser can send it, for example because it has a path or a wildcard. */
    public static Optional<Origin> of(String text) {
        String lower = text.toLowerCase(Locale.ROOT);
        Matcher form = FORMAT.matcher(lower);
        if (!form.matches()) {
            return Optional.empty();
        }
        int port = form.group(3) == null ? -1 : Integer.parseInt(form.group(3));
        if (port == 0 || port > 65_535) {
            return Optional.empty();
        }
        boolean isDefault = port == (form.group(1).equals("https") ? 443 : 80);
        return Optional.of(
                new Origin(form.group(1) + "://" + form.group(2) + (port < 0 || isDefault ? "" : ":" + port)));
    }

    /**
     * Parses an origin.
     *
     * @throws IllegalArgumentException with the text and what is allowed
     */
    public static Origin parse(String text) {
        return of(text).orElseThrow(() -> new IllegalArgumentException("'" + text + "' is not an origin, expected"
                + " scheme, host and port, such as https://bourse.example.org:8443"));
    }

    /** Reads a list of origins. An invalid entry becomes a fault of the settings. */
    public static List<Origin> list(Settings settings, String key) {
        List<Origin> origins = new ArrayList<>();
        for (String text : settings.list(key, List.of())) {
            try {
                origins.add(parse(text));
            } catch (IllegalArgumentException invalid) {
                settings.fault(key, String.valueOf(invalid.getMessage()));
            }
        }
        return List.copyOf(origins);
    }

    /**
     * The TLS options of a client of this server. They verify its certificate and name, except on loopback. A
     * certificate rarely contains that address, and only this machine can answer there.
     */
    public ClientSSLOptions clientTls() {
        boolean local = LOOPBACK.contains(FORMAT.matcher(text).replaceFirst("$2"));
        return new ClientSSLOptions().setTrustAll(local).setHostnameVerificationAlgorithm(local ? "" : "HTTPS");
    }

    @Override
    public String toString() {
        return text;
    }
}
