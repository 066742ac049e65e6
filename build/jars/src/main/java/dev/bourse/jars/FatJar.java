package dev.bourse.jars;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.LocalDateTime;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.jar.Attributes;
import java.util.jar.JarFile;
import java.util.jar.Manifest;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.commons.compress.archivers.zip.ZipArchiveEntry;
import org.apache.commons.compress.archivers.zip.ZipArchiveOutputStream;
import org.apache.commons.compress.archivers.zip.ZipFile;

/**
 * Joins a jar and the jars of its class path. The entries stay compressed as they are, unlike with Maven's Shade
 * plugin. Of entries with the same name the first one counts, as on a class path. Lists of services are joined.
 */
final class FatJar {
    private static final String SERVICES = "META-INF/services/";
    private static final LocalDateTime TIME = LocalDateTime.of(2026, 1, 1, 0, 0);

    /** What describes a single jar, and 210 MB of libraries for other systems than Linux. */
    private static final Pattern LEFT_OUT = Pattern.compile(String.join(
            "|",
            "META-INF/(INDEX\\.LIST|[^/]*\\.(SF|DSA|RSA))",
            "(META-INF/versions/\\d+/)?module-info\\.class",
            "ai/onnxruntime/native/osx-.*",
            "[^/]*\\.so_(macos|windows)_.*",
            ".*\\.dll"));

    private final ZipArchiveOutputStream out;
    private final Set<String> names = new HashSet<>();
    private final Map<String, String> services = new TreeMap<>();

    private FatJar(ZipArchiveOutputStream out) {
        this.out = out;
    }

    /** Writes {@code NAME-fat.jar} beside {@code NAME.jar}. The same jars give the same bytes. */
    static Path of(Path jar) throws IOException {
        Manifest manifest = manifest(jar);
        Attributes attributes = manifest.getMainAttributes();
        List<Path> libraries = Stream.of(Objects.toString(attributes.remove(Attributes.Name.CLASS_PATH), "")
                        .split(" "))
                .filter(name -> !name.isEmpty())
                .map(jar::resolveSibling)
                .toList();
        attributes.put(Attributes.Name.MULTI_RELEASE, "true");
        ByteArrayOutputStream text = new ByteArrayOutputStream();
        manifest.write(text);

        Path fat = Path.of(jar.toString().replaceFirst("\\.jar$", "-fat.jar"));
        Path unfinished = Path.of(fat + ".new");
        try (ZipArchiveOutputStream out = new ZipArchiveOutputStream(unfinished)) {
            FatJar joined = new FatJar(out);
            joined.write(JarFile.MANIFEST_NAME, text.toByteArray());
            joined.copy(jar);
            for (Path library : libraries) {
                joined.copy(library);
            }
            for (Map.Entry<String, String> service : joined.services.entrySet()) {
                joined.write(service.getKey(), service.getValue().getBytes(StandardCharsets.UTF_8));
            }
        }
        // A process that runs the former jar keeps it.
        return Files.move(unfinished, fat, StandardCopyOption.ATOMIC_MOVE);
    }

    static Manifest manifest(Path jar) throws IOException {
        try (JarFile file = new JarFile(jar.toFile())) {
            return file.getManifest();
        }
    }

    private void copy(Path jar) throws IOException {
        try (ZipFile zip =
                ZipFile.builder().setPath(jar).setIgnoreLocalFileHeader(true).get()) {
            for (ZipArchiveEntry entry : Collections.list(zip.getEntries())) {
                String name = entry.getName();
                if (name.startsWith(SERVICES) && !entry.isDirectory()) {
                    try (InputStream list = zip.getInputStream(entry)) {
                        services.merge(
                                name, new String(list.readAllBytes(), StandardCharsets.UTF_8) + "\n", String::concat);
                    }
                } else if (!LEFT_OUT.matcher(name).matches() && names.add(name)) {
                    out.addRawArchiveEntry(entry, zip.getRawInputStream(entry));
                }
            }
        }
    }

    private void write(String name, byte[] content) throws IOException {
        names.add(name);
        ZipArchiveEntry entry = new ZipArchiveEntry(name);
        entry.setTimeLocal(TIME);
        out.putArchiveEntry(entry);
        out.write(content);
        out.closeArchiveEntry();
    }
}
