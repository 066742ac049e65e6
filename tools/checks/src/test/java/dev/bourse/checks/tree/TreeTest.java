package dev.bourse.checks.tree;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bourse.checks.Repository;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Rules for all files of the repository. */
class TreeTest {
    private static final Set<String> TEXT = Set.of(
            "java",
            "xml",
            "md",
            "yaml",
            "yml",
            "json",
            "ts",
            "py",
            "js",
            "mjs",
            "css",
            "html",
            "sh",
            "env",
            "properties",
            "csv",
            "txt",
            "proto",
            "editorconfig",
            "gitignore",
            "npmrc",
            "Dockerfile",
            "bourse",
            "run");

    @Test
    void noFileNamesADownloadHostOrAFolderOfOneMachine() throws IOException {
        List<String> found = new ArrayList<>();
        int read = 0;
        for (Path file : texts()) {
            read++;
            found.addAll(TreeFindings.in(relative(file), text(file)));
        }
        assertThat(read).as("files read").isGreaterThan(100);
        assertThat(found).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "see https://regi" + "stry.npm" + "js.org/x",
                "<url>https://repo.ma" + "ven.ap" + "ache.org/maven2</url>",
                "image: dock" + "er.io/bourse",
                "cd /ho" + "me/someone/bourse",
                "path=\"/ro" + "ot/.m2\""
            })
    void aDownloadHostOrAFolderOfOneMachineIsFound(String line) {
        assertThat(TreeFindings.in("a.txt", "first\n" + line))
                .hasSize(1)
                .allMatch(found -> found.startsWith("a.txt:2 "));
    }

    @Test
    void ordinaryPathsAndAddressesAreAllowed() {
        String text = "GET /v1/home/x, https://checkstyle.org, /etc/bourse, worker/root/work";
        assertThat(TreeFindings.in("a.txt", text)).isEmpty();
    }

    @Test
    void messagesSayWhatAValueMustBe() throws IOException {
        List<String> found = new ArrayList<>();
        for (Path file : texts()) {
            // Generated from the contract, which is checked itself, and stale until the next build.
            if (!file.endsWith("clients/typescript/src/contract.ts")) {
                found.addAll(TreeFindings.invertedPhrases(relative(file), text(file)));
            }
        }
        assertThat(found).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"side is 'up', allo" + "wed are buy, sell", "No book. Allo" + "wed is mbo"})
    void anInvertedPhraseIsFound(String line) {
        assertThat(TreeFindings.invertedPhrases("a.txt", "side must be buy or sell, but is 'up'\n" + line))
                .singleElement()
                .asString()
                .startsWith("a.txt:2 ");
    }

    @Test
    void eachTopLevelTypeNameExistsOnce() throws IOException {
        Map<String, List<Path>> byName = Repository.files().stream()
                .filter(file -> file.toString().endsWith(".java") && !file.endsWith("package-info.java"))
                .collect(Collectors.groupingBy(file -> String.valueOf(file.getFileName())));

        assertThat(byName.values())
                .isNotEmpty()
                .filteredOn(files -> files.size() > 1)
                .isEmpty();
    }

    @Test
    void lockFilesHaveNoAddresses() throws IOException {
        List<Path> locks = Repository.files().stream()
                .filter(file -> file.endsWith("package-lock.json"))
                .toList();
        assertThat(locks).isNotEmpty();
        for (Path lock : locks) {
            assertThat(text(lock)).as(relative(lock)).doesNotContain("\"resolved\"");
        }
    }

    @Test
    void theLicenceIsApache2() throws IOException {
        assertThat(text(Repository.root().resolve("LICENSE"))).contains("Apache License", "Version 2.0, January 2004");
    }

    @Test
    void theChangelogAndTheClientsHaveThisVersion() throws IOException {
        Path changelog = Repository.root().resolve("CHANGELOG.md");
        Matcher version = Pattern.compile("<artifactId>bourse</artifactId>\\s*<version>([0-9.]+)(-SNAPSHOT)?</version>")
                .matcher(text(Repository.root().resolve("pom.xml")));
        assertThat(version.find()).as("pom.xml has a version").isTrue();
        assertThat(changelog).exists().content().contains(version.group(1));
        assertThat(Repository.root().resolve("clients/python/pyproject.toml"))
                .content()
                .contains("version = \"" + version.group(1) + '"');
        assertThat(Repository.root().resolve("clients/typescript/package.json"))
                .content()
                .contains("\"version\": \"" + version.group(1) + '"');
    }

    @Test
    void theScriptIsExecutable() {
        assertThat(Repository.root().resolve("bourse")).isExecutable();
    }

    /** {@code ./bourse test} finds the classes by their names, and their long tests by the text of their own file. */
    @Test
    void eachTestIsInOneOfTheTiers() throws IOException {
        Pattern test = Pattern.compile("(?m)^ *@(\\w*Test|TestFactory|Property|Example)\\b");
        Pattern otherTag = Pattern.compile("(?m)^ *@[\\w.]*Tags?\\((?<!@Tag\\()|^ *@Tag\\((?!\"long\"\\))");
        Pattern superclass = Pattern.compile("(?m)^[a-z ]*class \\w+ extends (\\w+)");
        Set<String> extended = new HashSet<>();
        Set<String> withLongTests = new HashSet<>();
        for (Path file : texts()) {
            if (relative(file).matches(".*/src/test/java/.*\\.java")) {
                String type = String.valueOf(file.getFileName()).replace(".java", "");
                String source = text(file);
                assertThat(source).as("tags of %s", type).doesNotContainPattern(otherTag);
                if (test.matcher(source).find()) {
                    assertThat(type).matches(".*(Test|IT)");
                }
                if (source.contains("@Tag(\"long\")")) {
                    withLongTests.add(type);
                }
                superclass.matcher(source).results().forEach(found -> extended.add(found.group(1)));
            }
        }
        assertThat(withLongTests).contains("PodsIT").doesNotContainAnyElementsOf(extended);
    }

    @Test
    void theChecksIncludeAllModulesWithCode() throws IOException {
        String checks = text(Repository.root().resolve("tools/checks/pom.xml"));
        List<String> modules = Pattern.compile("<module>(.*)</module>")
                .matcher(text(Repository.root().resolve("pom.xml")))
                .results()
                .map(found -> found.group(1))
                .filter(module -> Files.exists(Repository.root().resolve(module + "/src/main/java")))
                .toList();
        assertThat(modules).contains("shared/platform").allSatisfy(module -> {
            Matcher name = Pattern.compile("<artifactId>(bourse-.*)</artifactId>")
                    .matcher(text(Repository.root().resolve(module + "/pom.xml")));
            assertThat(name.find()).isTrue();
            assertThat(checks).contains("<artifactId>" + name.group(1) + "</artifactId>");
        });
    }

    private static List<Path> texts() throws IOException {
        return Repository.files().stream().filter(TreeTest::isText).toList();
    }

    private static boolean isText(Path file) {
        String name = String.valueOf(file.getFileName());
        return TEXT.contains(name.substring(name.lastIndexOf('.') + 1));
    }

    private static String text(Path file) throws IOException {
        return Files.readString(file, StandardCharsets.UTF_8);
    }

    private static String relative(Path file) {
        return Repository.root().relativize(file).toString();
    }
}
