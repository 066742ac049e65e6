package dev.bourse.release;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import dev.bourse.release.BundledLibraries.Entry;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Properties;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Scanners know only what the bill of materials lists, so it must have the libraries inside the jars too. */
class BundledLibrariesIT {
    private static final Path ROOT = Path.of(System.getProperty("bourse.root"));
    private static final Path BUILT = ROOT.resolve("tools/cli/target");
    /** The names under which makers move the classes of others into their own packages. */
    private static final Pattern MOVED =
            Pattern.compile("/(shaded?|shadow|repackaged|relocated|external|vendor(ed)?|third_?party|jarjar)(?=/)");

    private static final Pattern NATIVE_OR_JAR = Pattern.compile(".*\\.(so|dll|dylib|jnilib|exe|wasm|jar)([._][^/]*)?");

    @Test
    void theListHasExactlyWhatIsInsideTheJarsOfTheProgram() throws IOException {
        BundledLibraries bundled = BundledLibraries.read(ROOT);
        List<String> jars = ReleaseApplication.classPath(BUILT.resolve("bourse-cli.jar"));
        List<String> faults = new ArrayList<>();
        for (String jar : jars) {
            if (!jar.startsWith("bourse-")) {
                faults.addAll(faults(BUILT.resolve("lib").resolve(jar), bundled.in(jar)));
            }
        }

        assertThat(faults).as("differences from " + BundledLibraries.FILE).isEmpty();
        assertThat(bundled.entries()).extracting(Entry::jar).isSubsetOf(jars);
    }

    @Test
    void eachKindOfDifferenceIsFound(@TempDir Path folder) throws IOException {
        Path jar = folder.resolve("outer-1.jar");
        try (ZipOutputStream zip = new ZipOutputStream(Files.newOutputStream(jar))) {
            for (String name :
                    List.of("o/Own.class", "o/shaded/a/A.class", "o/shaded/a/shaded/b/B.class", "libc.so.6")) {
                zip.putNextEntry(new ZipEntry(name));
            }
            zip.putNextEntry(new ZipEntry("META-INF/maven/g/a/pom.properties"));
            zip.write("groupId=g\nartifactId=a\nversion=2".getBytes(ISO_8859_1));
        }
        List<Entry> listed = List.of(
                new Entry("outer-1.jar", "o/shaded/a/", "pkg:maven/g/a@1", "MIT"),
                new Entry("outer-1.jar", "o/shaded/gone/", "pkg:maven/g/gone@1", "MIT"));

        assertThat(faults(jar, listed))
                .containsExactly(
                        "outer-1.jar has o/shaded/a/shaded/b/",
                        "outer-1.jar has libc.so.6",
                        "outer-1.jar has pkg:maven/g/a@2",
                        "outer-1.jar lacks o/shaded/gone/");
    }

    /** The published holes of Hazelcast's copy of Jackson are in that parser, see {@code SECURITY.md}. */
    @Test
    void hazelcastNeverUsesTheNonBlockingParserOfItsJackson() throws IOException {
        String jar = ReleaseApplication.classPath(BUILT.resolve("bourse-cli.jar")).stream()
                .filter(name -> name.startsWith("hazelcast-"))
                .findFirst()
                .orElseThrow();
        List<String> users = new ArrayList<>();
        try (ZipFile zip = new ZipFile(BUILT.resolve("lib").resolve(jar).toFile())) {
            for (ZipEntry entry : zip.stream().toList()) {
                try (InputStream in = zip.getInputStream(entry)) {
                    String content = new String(in.readAllBytes(), ISO_8859_1);
                    if (content.contains("createNonBlockingByte") || content.contains("jackson/core/json/async/")) {
                        users.add(entry.getName());
                    }
                }
            }
        }

        assertThat(users)
                .filteredOn(name -> name.endsWith(".class"))
                .isNotEmpty()
                .allMatch(name -> name.startsWith("com/hazelcast/shaded/com/fasterxml/jackson/core/"));
    }

    private static List<String> faults(Path file, List<Entry> listed) throws IOException {
        String jar = String.valueOf(file.getFileName());
        List<String> faults = new ArrayList<>();
        try (ZipFile zip = new ZipFile(file.toFile())) {
            List<String> names = zip.stream()
                    .map(entry -> entry.getName().replaceFirst("^META-INF/versions/\\d+/", ""))
                    .toList();
            for (String name : names) {
                if (name.endsWith(".class")) {
                    int moved = MOVED.matcher(name)
                            .results()
                            .mapToInt(MatchResult::end)
                            .max()
                            .orElse(0);
                    if (moved > 0 && !covers(listed, name, moved + 1)) {
                        faults.add(jar + " has " + name.substring(0, name.lastIndexOf('/') + 1));
                    }
                } else if (name.endsWith("/pom.properties")) {
                    Properties pom = new Properties();
                    try (InputStream in = zip.getInputStream(zip.getEntry(name))) {
                        pom.load(in);
                    }
                    String artifact = pom.getProperty("artifactId") + "@" + pom.getProperty("version");
                    String url = "pkg:maven/" + pom.getProperty("groupId") + "/" + artifact;
                    if (!jar.equals(artifact.replace('@', '-') + ".jar")
                            && listed.stream().noneMatch(entry -> entry.url().equals(url))) {
                        faults.add(jar + " has " + url);
                    }
                } else if (NATIVE_OR_JAR.matcher(name).matches() && !covers(listed, name, 0)) {
                    faults.add(jar + " has " + name);
                }
            }
            listed.stream()
                    .filter(entry -> names.stream().noneMatch(name -> name.startsWith(entry.place())))
                    .forEach(entry -> faults.add(jar + " lacks " + entry.place()));
        }
        return faults.stream().distinct().toList();
    }

    /** A place must be longer than the path up to its last move, so that a library does not hide one inside it. */
    private static boolean covers(List<Entry> listed, String name, int length) {
        return listed.stream()
                .anyMatch(
                        entry -> name.startsWith(entry.place()) && entry.place().length() > length);
    }
}
