package dev.bourse.platform.config.store;

import dev.bourse.platform.file.PrivateFiles;
import io.vertx.core.json.DecodeException;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The last copy of the configuration, in a file that only this user can read. Blocks. */
record ConfigurationCopy(Path file) {
    private static final Logger LOG = LoggerFactory.getLogger(ConfigurationCopy.class);

    /** The copy, empty if there is none or if it cannot be read. */
    Optional<Configuration> read() {
        try {
            JsonObject json = new JsonObject(Files.readString(file));
            Map<String, String> values = new LinkedHashMap<>();
            json.getJsonObject("values").forEach(entry -> values.put(entry.getKey(), String.valueOf(entry.getValue())));
            return Optional.of(new Configuration(json.getLong("version"), values));
        } catch (IOException | DecodeException | ClassCastException | NullPointerException unusable) {
            return Optional.empty();
        }
    }

    /** Replaces the copy in one step. A failure is logged only, because the process does not need the copy now. */
    void write(Configuration configuration) {
        JsonObject json = new JsonObject()
                .put("version", configuration.version())
                .put("values", Map.copyOf(configuration.values()));
        try {
            PrivateFiles.replace(file, json.encodePrettily());
        } catch (IOException | RuntimeException failed) {
            LOG.warn("cannot write the configuration copy to {}: {}", file, failed.toString());
        }
    }
}
