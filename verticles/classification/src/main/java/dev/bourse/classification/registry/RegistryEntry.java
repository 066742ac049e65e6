package dev.bourse.classification.registry;

import dev.bourse.classification.partition.EngineVersion;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Optional;

/**
 * An engine in the registry.
 *
 * @param current the version that processes must run
 * @param previous the version before it, which partitions run until they have changed to the current one
 * @param time when the current version was stored, in milliseconds since 1970
 */
public record RegistryEntry(EngineVersion current, Optional<EngineVersion> previous, long time) {
    JsonObject json() {
        JsonObject json = json(current).put("time", time);
        previous.ifPresent(version -> json.put("previous", json(version)));
        return json;
    }

    static RegistryEntry of(JsonObject json) {
        return new RegistryEntry(
                version(json),
                Optional.ofNullable(json.getJsonObject("previous")).map(RegistryEntry::version),
                json.getLong("time"));
    }

    private static JsonObject json(EngineVersion version) {
        return new JsonObject()
                .put("engine", version.engine())
                .put("version", version.name())
                .put("sha256", version.sha256())
                .put("bytes", version.bytes())
                .put("classes", new JsonArray(version.classes()))
                .put("restingClass", version.restingClass())
                .put("market", new JsonArray(version.market()))
                .put("activated", version.activated());
    }

    private static EngineVersion version(JsonObject json) {
        return new EngineVersion(
                json.getString("engine"),
                json.getString("version"),
                json.getString("sha256"),
                json.getLong("bytes"),
                texts(json, "classes"),
                json.getString("restingClass"),
                texts(json, "market"),
                json.getLong("activated", 0L));
    }

    private static List<String> texts(JsonObject json, String name) {
        return json.getJsonArray(name).stream().map(String::valueOf).toList();
    }
}
