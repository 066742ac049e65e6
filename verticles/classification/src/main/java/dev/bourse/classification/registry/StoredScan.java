package dev.bourse.classification.registry;

import dev.bourse.classification.model.ScanModel;
import dev.bourse.classification.partition.EngineVersion;
import dev.bourse.platform.redis.merge.StampedValues;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.DecodeException;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * A scan that was deployed through the API, in the hash {@code scans}. Classification's Redis user can write anything
 * there, so an entry has only formulas, and readers derive its payloads and checksums.
 *
 * @param previous the formula before it, or empty
 * @param replaces the formula of the scan with this ID in the hash {@code engines}, or empty. No formula has the
 *     checksum of code, so this proves that the replaced engine is a scan
 */
record StoredScan(String id, String formula, String previous, String replaces, long time, boolean publishFormula) {

    JsonObject json() {
        return JsonObject.of(
                "formula",
                formula,
                "previous",
                previous,
                "replaces",
                replaces,
                "time",
                time,
                "publishFormula",
                publishFormula);
    }

    /** Empty if Bourse cannot have written the entry. */
    static Optional<StoredScan> parse(String id, String entry) {
        try {
            EngineRegistry.requireValidId(id);
            JsonObject json = new JsonObject(entry);
            return json.getValue("time") instanceof Number time
                    ? Optional.of(new StoredScan(
                            id,
                            formula(json, "formula"),
                            formula(json, "previous"),
                            formula(json, "replaces"),
                            time.longValue(),
                            Boolean.TRUE.equals(json.getValue("publishFormula"))))
                    : Optional.empty();
        } catch (IllegalArgumentException | DecodeException malformed) {
            return Optional.empty();
        }
    }

    private static String formula(JsonObject json, String field) {
        if (json.getValue(field) instanceof String text && text.length() <= ScanModel.MAX_STORED_LENGTH) {
            return text;
        }
        throw new IllegalArgumentException(field + " is not a formula");
    }

    /** The scans in effect, by ID. A scan never hides one of these engines, except for the scan that it replaces. */
    static Map<String, StoredScan> effective(StampedValues scans, Map<String, RegistryEntry> engines) {
        Map<String, StoredScan> effective = new TreeMap<>();
        scans.values().forEach((id, entry) -> {
            RegistryEntry engine = engines.get(id);
            parse(id, entry)
                    .filter(scan -> engine == null || engine.current().sha256().equals(ScanModel.sha256(scan.replaces)))
                    .ifPresent(scan -> effective.put(id, scan));
        });
        return effective;
    }

    RegistryEntry entry() {
        return new RegistryEntry(
                version(id, formula, time),
                previous.isEmpty() ? Optional.empty() : Optional.of(version(id, previous, 0)),
                time,
                publishFormula);
    }

    StoredScan activatedAt(long now) {
        return new StoredScan(id, formula, previous, replaces, now, publishFormula);
    }

    Optional<Buffer> payload(EngineVersion version) {
        return Stream.of(formula, previous)
                .filter(text -> ScanModel.sha256(text).equals(version.sha256()))
                .findFirst()
                .map(text -> Buffer.buffer(ScanModel.payload(text)));
    }

    static EngineVersion version(String id, String formula, long time) {
        String sha256 = ScanModel.sha256(formula);
        return new EngineVersion(
                id,
                sha256.substring(0, 8),
                sha256,
                ScanModel.payload(formula).length,
                ScanModel.CLASSES,
                ScanModel.NO_MATCH,
                List.of(),
                time);
    }
}
