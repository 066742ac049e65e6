package dev.bourse.release;

import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** The shaded and native libraries inside the jars of other makers, as {@code tools/release/bundled.txt} lists them. */
record BundledLibraries(List<Entry> entries) {
    static final String FILE = "tools/release/bundled.txt";

    /**
     * A part of a jar.
     *
     * @param place the beginning of its paths in the jar
     * @param url the package URL of the library, empty for a part without a library of others
     * @param license an expression of SPDX
     */
    record Entry(String jar, String place, String url, String license) {
        /** The library as a component of CycloneDX. Several jars can have it, so its reference names the jar. */
        JsonObject component() {
            String[] nameAndVersion = url.split("@", -1);
            String[] path = nameAndVersion[0].split("/", -1);
            JsonObject component = JsonObject.of("type", "library", "bom-ref", url + " in " + jar, "purl", url)
                    .put("name", path[path.length - 1])
                    .put("licenses", JsonArray.of(JsonObject.of("expression", license)))
                    .put("properties", JsonArray.of(JsonObject.of("name", "bourse:bundled-in", "value", jar)));
            if (path.length > 2) {
                component.put("group", path[1]);
            }
            return nameAndVersion.length > 1 ? component.put("version", nameAndVersion[1]) : component;
        }
    }

    static BundledLibraries read(Path root) throws IOException {
        List<Entry> entries = new ArrayList<>();
        String jar = "";
        for (String line : Files.readAllLines(root.resolve(FILE))) {
            if (line.startsWith(" ")) {
                String[] words = (line.strip() + "  ").split(" ", 3);
                entries.add(new Entry(jar, words[0], words[1], words[2].strip()));
            } else if (!line.isEmpty() && !line.startsWith("#")) {
                jar = line;
            }
        }
        return new BundledLibraries(entries);
    }

    List<Entry> in(String jar) {
        return entries.stream().filter(entry -> entry.jar().equals(jar)).toList();
    }

    /** The components inside a component of the bill of materials. */
    List<JsonObject> componentsIn(JsonObject library) {
        return in(BillOfMaterials.jar(library)).stream()
                .filter(entry -> !entry.url().isEmpty())
                .map(Entry::component)
                .distinct()
                .toList();
    }
}
