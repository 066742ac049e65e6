package dev.bourse.cli.configure;

import dev.bourse.platform.config.StartFailure;
import dev.bourse.platform.config.store.Configuration;
import java.io.IOException;
import java.io.Reader;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Converts configurations from and to words and properties files, which {@code --config} can read as well. */
final class ConfigFiles {
    private ConfigFiles() {}

    /** @throws StartFailure if a word is not KEY=VALUE, or a key is given twice */
    static Map<String, Optional<String>> pairs(List<String> words) {
        if (words.isEmpty()) {
            throw new StartFailure("set needs KEY=VALUE after it, such as participants.rate=200");
        }
        Map<String, Optional<String>> pairs = new TreeMap<>();
        for (String word : words) {
            int equals = word.indexOf('=');
            if (equals < 1) {
                throw new StartFailure("'" + word + "' is not KEY=VALUE, such as participants.rate=200");
            }
            String key = word.substring(0, equals);
            if (pairs.put(key, Optional.of(word.substring(equals + 1).strip())) != null) {
                throw new StartFailure(key + " is given twice, give it once");
            }
        }
        return pairs;
    }

    static Map<String, Optional<String>> removals(List<String> keys) {
        if (keys.isEmpty()) {
            throw new StartFailure("unset needs keys after it, such as participants.rate");
        }
        return keys.stream().distinct().collect(Collectors.toMap(key -> key, key -> Optional.empty()));
    }

    static String text(Configuration configuration) {
        StringBuilder text = new StringBuilder("# Version ")
                .append(configuration.version())
                .append(" of the configuration. './bourse config import FILE' restores it.\n");
        configuration.values().forEach((key, value) -> text.append(line(key, value)));
        return text.toString();
    }

    static void write(String file, String text) {
        try {
            Files.writeString(Path.of(file), text);
        } catch (IOException failed) {
            throw new StartFailure("cannot write " + file + ": " + failed, failed);
        }
    }

    static Map<String, String> read(String file) {
        Properties properties = new Properties();
        try (Reader reader = Files.newBufferedReader(Path.of(file))) {
            properties.load(reader);
        } catch (IOException | IllegalArgumentException unreadable) {
            throw new StartFailure(file + " is no properties file in UTF-8 that can be read", unreadable);
        }
        Map<String, String> values = new TreeMap<>();
        properties.forEach((key, value) -> values.put((String) key, ((String) value).strip()));
        return values;
    }

    /** Properties writes a comment with the time first, which would differ in each export. */
    private static String line(String key, String value) {
        Properties one = new Properties();
        one.setProperty(key, value);
        StringWriter writer = new StringWriter();
        try {
            one.store(writer, null);
        } catch (IOException impossible) {
            throw new UncheckedIOException(impossible);
        }
        return writer.toString().lines().filter(line -> !line.startsWith("#")).collect(Collectors.joining()) + "\n";
    }
}
