package dev.bourse.release;

import dev.bourse.platform.process.Program;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** The software bill of materials (SBOM) in the format CycloneDX: all third-party software in a release. */
final class BillOfMaterials {
    private static final String COMPONENTS = "components";
    private static final String DEPENDENCIES = "dependencies";
    private static final String REFERENCE = "bom-ref";

    private final JsonObject document;

    private BillOfMaterials(JsonObject document) {
        this.document = document;
    }

    /** Joins the libraries of the program, as Maven's plugin lists them, with those of the page, as npm lists them. */
    static BillOfMaterials ofLibraries(Path root) throws IOException {
        JsonObject java = new JsonObject(Files.readString(root.resolve("tools/cli/target/bom.json")));
        JsonObject page = new JsonObject(Program.runOrThrow(
                "npm",
                "sbom",
                "--prefix=" + root.resolve("webroot"),
                "--package-lock-only",
                "--omit=dev",
                "--sbom-format=cyclonedx",
                "--loglevel=error",
                "--no-update-notifier"));
        BillOfMaterials bill = new BillOfMaterials(java);
        java.getJsonArray(COMPONENTS).addAll(page.getJsonArray(COMPONENTS));
        for (JsonObject node : objects(page.getJsonArray(DEPENDENCIES))) {
            if (node.getString("ref").equals(subject(page))) {
                bill.usedByTheProgram().addAll(node.getJsonArray("dependsOn"));
            } else {
                java.getJsonArray(DEPENDENCIES).add(node);
            }
        }
        return bill;
    }

    /** The names of the jars that the program needs. */
    List<String> jars() {
        return objects(document.getJsonArray(COMPONENTS)).stream()
                .map(BillOfMaterials::jar)
                .toList();
    }

    static String jar(JsonObject component) {
        return component.getString("name") + "-" + component.getString("version") + ".jar";
    }

    /** The components that are not part of Bourse. */
    List<JsonObject> libraries() {
        return objects(document.getJsonArray(COMPONENTS)).stream()
                .filter(component -> !"dev.bourse".equals(component.getString("group")))
                .toList();
    }

    /** The libraries of a program that has the page and only some of the jars. */
    List<JsonObject> librariesOf(List<String> jars) throws IOException {
        List<String> unlisted =
                jars.stream().filter(jar -> !jars().contains(jar)).toList();
        if (!unlisted.isEmpty()) {
            throw new IOException("tools/cli has different versions of " + unlisted + ". Set one version in pom.xml");
        }
        return libraries().stream()
                .filter(library -> isOfThePage(library) || jars.contains(jar(library)))
                .toList();
    }

    static boolean isOfThePage(JsonObject library) {
        return library.getString("purl").startsWith("pkg:npm/");
    }

    /** Adds the libraries inside the jars. They stand beside the others, where each scanner looks. */
    void addBundled(BundledLibraries bundled) {
        for (JsonObject library : libraries()) {
            for (JsonObject inside : bundled.componentsIn(library)) {
                document.getJsonArray(COMPONENTS).add(inside);
                usedBy(library.getString(REFERENCE)).add(inside.getString(REFERENCE));
            }
        }
    }

    /**
     * Adds a component that is only in some files of the release.
     *
     * @param files their description, such as {@code image}
     * @param kind the type and the namespace of its package URL, such as {@code deb/debian}
     */
    void addOnlyIn(String files, String kind, String name, String version) {
        String url = "pkg:" + kind + "/" + encoded(name) + "@" + encoded(version);
        document.getJsonArray(COMPONENTS)
                .add(JsonObject.of("type", "library", REFERENCE, url, "purl", url, "name", name, "version", version)
                        .put("properties", JsonArray.of(JsonObject.of("name", "bourse:only-in", "value", files))));
        usedByTheProgram().add(url);
    }

    void write(Path file) throws IOException {
        Files.writeString(file, document.encodePrettily());
    }

    static List<JsonObject> objects(JsonArray array) {
        return array.stream().map(JsonObject.class::cast).toList();
    }

    private JsonArray usedByTheProgram() {
        return usedBy(subject(document));
    }

    private JsonArray usedBy(String reference) {
        JsonObject node = objects(document.getJsonArray(DEPENDENCIES)).stream()
                .filter(each -> each.getString("ref").equals(reference))
                .findFirst()
                .orElseThrow();
        JsonArray used = node.getJsonArray("dependsOn", new JsonArray());
        node.put("dependsOn", used);
        return used;
    }

    private static String subject(JsonObject bill) {
        return bill.getJsonObject("metadata").getJsonObject("component").getString(REFERENCE);
    }

    private static String encoded(String text) {
        return URLEncoder.encode(text, StandardCharsets.UTF_8);
    }
}
