package dev.bourse.platform.config;

import java.io.IOException;
import java.io.InputStreamReader;
import java.io.Reader;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Objects;
import java.util.Properties;
import java.util.Set;

/**
 * A setting that a process reads.
 *
 * @param key such as {@code web.port}
 * @param fallback the default as text, or empty
 * @param allowed the allowed values
 */
public record Setting(String key, String fallback, String allowed) {
    private static final String SHARED = "[shared] ";
    private static final Properties MEANINGS = meanings();

    /** The description in {@code settings.properties}. Empty for the settings of other projects. */
    public String meaning() {
        return MEANINGS.getProperty(key, "").replace(SHARED, "");
    }

    /** Whether {@code settings.properties} allows this key in the configuration that the processes share. */
    public static boolean isShared(String key) {
        return MEANINGS.getProperty(key, "").startsWith(SHARED);
    }

    /** The keys of all settings of all processes. */
    public static Set<String> keys() {
        return MEANINGS.stringPropertyNames();
    }

    private static Properties meanings() {
        Properties meanings = new Properties();
        try (Reader reader = new InputStreamReader(
                Objects.requireNonNull(Setting.class.getResourceAsStream("settings.properties")),
                StandardCharsets.UTF_8)) {
            meanings.load(reader);
        } catch (IOException unreadable) {
            throw new UncheckedIOException(unreadable);
        }
        return meanings;
    }
}
