package dev.bourse.release;

import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The notices of all libraries. They are taken from the libraries' own packages. Where a package has none, the folder
 * {@code tools/release/notices} must have it, unless the library is under the Apache License, which asks only for its
 * own text.
 */
final class Notices {
    private static final Pattern LEGAL_FILE =
            Pattern.compile("(?i)(?!.*\\.(class|js)$).*(licen[cs]e|notice|copying|copyright|attribution).*");
    private static final String APACHE = "Apache-2.0";
    private static final String RULE = "=".repeat(100) + "\n";

    private final Path root;
    private final BundledLibraries bundled;
    /** The headings of the libraries that have the same notices. */
    private final Map<String, List<String>> sections = new LinkedHashMap<>();

    private final Map<String, String> standardLicenses = new TreeMap<>();
    private final List<String> missing = new ArrayList<>();

    private Notices(Path root) throws IOException {
        this.root = root;
        this.bundled = BundledLibraries.read(root);
    }

    /**
     * @param libraries components of a bill of materials
     * @throws IOException with the names of the libraries whose notice is missing
     */
    static String of(Path root, List<JsonObject> libraries) throws IOException {
        Notices notices = new Notices(root);
        for (JsonObject library :
                libraries.stream().sorted(Comparator.comparing(Notices::name)).toList()) {
            notices.add(library);
        }
        if (!notices.missing.isEmpty()) {
            throw new IOException("these libraries come without a notice: " + String.join(", ", notices.missing)
                    + ". Write it to tools/release/notices/NAME.txt, with the Maven group or the npm name as NAME");
        }
        return notices.text();
    }

    private void add(JsonObject library) throws IOException {
        List<String> licenses = licenses(library);
        String notice = written(library.getString("group", library.getString("name"))) + packaged(library);
        if (notice.isEmpty() && !licenses.contains(APACHE)) {
            missing.add(name(library));
        }
        List<String> headings = sections.computeIfAbsent(notice, same -> new ArrayList<>());
        headings.add(heading(library, licenses));
        for (JsonObject inside : bundled.componentsIn(library)) {
            headings.add("    contains " + heading(inside, licenses(inside)));
        }
    }

    private static String heading(JsonObject library, List<String> licenses) {
        return (name(library) + " " + library.getString("version", "")).strip() + " (" + String.join(", ", licenses)
                + ")\n";
    }

    /** The names of a library's licenses. Keeps the texts of the standard ones. */
    private List<String> licenses(JsonObject library) throws IOException {
        List<String> names = new ArrayList<>();
        for (JsonObject choice : BillOfMaterials.objects(library.getJsonArray("licenses", JsonArray.of()))) {
            JsonObject license = choice.getJsonObject("license", JsonObject.of("name", choice.getString("expression")));
            String name = license.getString("id", license.getString("name"));
            names.add(name);
            if (license.containsKey("text")) {
                byte[] text =
                        Base64.getDecoder().decode(license.getJsonObject("text").getString("content"));
                standardLicenses.put(name, new String(text, StandardCharsets.UTF_8));
            } else if (!written(name).isEmpty()) {
                standardLicenses.putIfAbsent(name, written(name));
            }
        }
        return names;
    }

    /** The text for a library or a license in {@code tools/release/notices}, empty if there is none. */
    private String written(String name) throws IOException {
        Path file = root.resolve("tools/release/notices")
                .resolve(name.replace("@", "").replace('/', '.') + ".txt");
        return Files.exists(file) ? Files.readString(file) + "\n" : "";
    }

    private String packaged(JsonObject library) throws IOException {
        String name = library.getString("name");
        if (BillOfMaterials.isOfThePage(library)) {
            return legalFiles(root.resolve("webroot/node_modules").resolve(name), 1);
        }
        Path file = root.resolve("tools/cli/target/lib").resolve(BillOfMaterials.jar(library));
        try (FileSystem jar = FileSystems.newFileSystem(file)) {
            return legalFiles(jar.getPath("/"), Integer.MAX_VALUE);
        }
    }

    private static String legalFiles(Path folder, int depth) throws IOException {
        StringBuilder text = new StringBuilder();
        try (Stream<Path> files = Files.walk(folder, depth)) {
            for (Path file : files.filter(Files::isRegularFile).sorted().toList()) {
                if (LEGAL_FILE.matcher(file.getFileName().toString()).matches()) {
                    text.append("--- ").append(folder.relativize(file)).append("\n\n");
                    text.append(new String(Files.readAllBytes(file), StandardCharsets.UTF_8).stripTrailing());
                    text.append("\n\n");
                }
            }
        }
        return text.toString();
    }

    private String text() {
        StringBuilder text = new StringBuilder("""
            Bourse contains the following libraries of other makers, unchanged. The texts of the standard licenses are
            at the end. The source of each Java library is published beside its jar, under the same name and version.

            """);
        sections.forEach((notice, libraries) -> text.append(RULE + String.join("", libraries) + RULE + "\n" + notice));
        standardLicenses.forEach(
                (name, license) -> text.append(RULE + "License " + name + "\n" + RULE + "\n" + license + "\n"));
        return text.toString();
    }

    private static String name(JsonObject library) {
        return (library.containsKey("group") ? library.getString("group") + ":" : "") + library.getString("name");
    }
}
