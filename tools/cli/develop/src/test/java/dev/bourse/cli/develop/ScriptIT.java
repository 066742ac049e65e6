package dev.bourse.cli.develop;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * The script in a path with a space. Its PATH has only tools that macOS has too, and programs that print their
 * arguments stand in for Java and Maven.
 */
class ScriptIT {
    private static final List<String> TOOLS = List.of(
            "dirname",
            "readlink",
            "grep",
            "find",
            "head",
            "mkdir",
            "ln",
            "rm",
            "touch",
            "mv",
            "sleep",
            "ls",
            "tail",
            "cp",
            "id",
            "cat",
            "cksum");
    private static final String SOURCE = "verticles/state/src/main/java/A.java";

    @TempDir
    Path folder;

    private Path tree;
    private String script = "";

    @BeforeEach
    void aTree() throws IOException {
        folder = folder.toRealPath();
        tree = folder.resolve("my tree");
        // This machine's JDKs and root's cache must stay out of sight.
        script = Files.readString(Path.of(System.getProperty("bourse.root", "../../.."), "bourse"))
                .replaceAll(" (/usr/lib/jvm|/usr/java|/opt|/Library)/", " /nowhere$1/")
                .replace("/var/cache", "$XDG_CACHE_HOME");
        program(tree.resolve("bourse"), script);
        for (String file : List.of("pom.xml", "cluster.xml", "docs/reference/settings.md", SOURCE, "webroot/a")) {
            write(tree.resolve(file), "");
        }
        for (String file : List.of("clients/a", "shared/servers/programs/a", "tools/cli/develop/a")) {
            write(tree.resolve(file), "");
        }
        write(tree.resolve("tools/cli/jvm/all.flags"), "");
        write(tree.resolve("tools/cli/jvm/start-exchange.flags"), "");
        write(folder.resolve("jdk/release"), "JAVA_VERSION=\"25.0.1\"\n");
        program(folder.resolve("jdk/bin/java"), "#!/bin/sh\nprintf '%s\\n' \"$@\"\n");
        program(folder.resolve("jdk/bin/javac"), "");
        program(folder.resolve("bin/mvn"), """
            #!/bin/sh
            [ "$2" != --version ] || { echo 'Apache Maven 3.8.7'; exit; }
            while [ "$1" != -pl ]; do [ "$1" != -f ] || root=${2%/*}; shift; done
            mkdir -p "$root/$2/target" && touch "$root/$2/target/bourse-${2##*/}.jar"
            """);
        program(folder.resolve("bin/node"), "#!/bin/sh\necho v20.19.0\n");
        program(folder.resolve("bin/npm"), "");
        program(folder.resolve("bin/uname"), "#!/bin/sh\necho Linux\n");
        for (String tool : TOOLS) {
            Path real = Stream.of("/usr/bin", "/bin")
                    .map(place -> Path.of(place, tool))
                    .filter(Files::exists)
                    .findFirst()
                    .orElseThrow();
            Files.createSymbolicLink(folder.resolve("bin").resolve(tool), real);
        }
    }

    @Test
    void itBuildsOnceAndStartsJavaWithTheFlagsOfTheCommand() throws Exception {
        List<String> java = List.of(
                "-Xmx1g",
                "@" + tree + "/tools/cli/jvm/all.flags",
                "@" + tree + "/tools/cli/jvm/start-exchange.flags",
                "-Dbourse.root=" + tree,
                "-jar",
                tree + "/tools/cli/target/bourse-cli.jar",
                "start",
                "exchange",
                "--a=b *");

        assertThat(run("my tree/bourse", "start", "exchange", "--a=b *"))
                .startsWith(building("tools/cli"))
                .endsWith(java.toArray(String[]::new));
        assertThat(run("my tree/bourse", "start", "exchange", "--a=b *")).isEqualTo(java);
    }

    @Test
    void theUsersCollectorReplacesThatOfTheCommand() throws Exception {
        write(tree.resolve("tools/cli/jvm/start-gateway.flags"), "-XX:+UseZGC");
        program(
                folder.resolve("jdk/bin/java"),
                "#!/bin/sh\nexec '" + System.getProperty("java.home") + "/bin/java' \"$@\"\n");

        assertThat(collectorWith("BOURSE_JAVA_OPTIONS", "-XX:MaxGCPauseMillis=5"))
                .endsWith("Using The Z Garbage Collector");
        for (String variable : List.of("BOURSE_JAVA_OPTIONS", "JAVA_TOOL_OPTIONS", "JDK_JAVA_OPTIONS")) {
            assertThat(collectorWith(variable, "-XX:+UseSerialGC")).endsWith("Using Serial");
        }
    }

    @Test
    void aBuildRemovesTheFatJarsOfOtherReleases() throws Exception {
        Path previous = tree.resolve("verticles/state/target/bourse-state-0.3.0-fat.jar");
        Path current = previous.resolveSibling("bourse-state-0.4.0-fat.jar");
        write(tree.resolve("pom.xml"), "  <version>0.4.0</version>\n");
        write(previous, "");
        write(current, "");

        run("my tree/bourse", "build", "state");

        assertThat(previous).doesNotExist();
        assertThat(current).exists();
    }

    @Test
    void aDeletedSourceBuildsAgain() throws Exception {
        run("my tree/bourse", "run");
        try (Stream<Path> files = Files.walk(tree)) {
            for (Path file : files.toList()) {
                Files.setLastModifiedTime(file, FileTime.fromMillis(1_000_000));
            }
        }

        Files.delete(tree.resolve(SOURCE));

        assertThat(run("my tree/bourse", "run")).startsWith(building("tools/cli"));
    }

    @Test
    void aTestBuildsOnlyTheCommandsForDevelopersFirst() throws Exception {
        assertThat(run("my tree/bourse", "test", "OrderBookTest"))
                .startsWith(building("tools/cli/develop"))
                .endsWith(tree + "/tools/cli/develop/target/bourse-develop.jar", "test", "OrderBookTest");
    }

    @Test
    void theLockOfAKilledBuildIsTakenOver() throws Exception {
        Path lock = Files.createDirectories(tree.resolve("target")).resolve("build.lock");
        Files.createSymbolicLink(lock, Path.of(String.valueOf(Integer.MAX_VALUE)));

        assertThat(run("my tree/bourse", "run"))
                .startsWith(building("tools/cli"))
                .endsWith("run");
        assertThat(Files.isSymbolicLink(lock)).isFalse();
    }

    @Test
    void aLockWithThePidOfTheScriptItselfIsStale() throws Exception {
        Files.createDirectories(tree.resolve("target"));
        program(
                tree.resolve("restarted"),
                "#!/bin/sh\ncd \"${0%/*}\" && ln -s $$ target/build.lock && exec ./bourse run\n");

        assertThat(run("my tree/restarted")).startsWith(building("tools/cli")).endsWith("run");
    }

    @Test
    void aLockThatCannotBeCreatedIsAnError() throws Exception {
        write(tree.resolve("target/build.lock"), "");

        assertThat(run("my tree/bourse", "run"))
                .singleElement()
                .asString()
                .startsWith("bourse: cannot create the lock");
    }

    @Test
    void aFailedBuildStartsNothing() throws Exception {
        program(folder.resolve("bin/mvn"), "#!/bin/sh\n[ \"$2\" = --version ] && echo 'Apache Maven 4.0.0'\n");

        assertThat(run("my tree/bourse", "run"))
                .containsExactly(building("tools/cli"), "bourse: the build failed, see the output above");
    }

    @Test
    void aReleaseStartsThroughALinkAndNeedsNoCompiler() throws Exception {
        program(folder.resolve("a release/bin/bourse"), script);
        Files.createSymbolicLink(folder.resolve("link"), Path.of("a release/bin/bourse"));
        Files.delete(folder.resolve("jdk/bin/javac"));

        assertThat(run("link", "run")).endsWith(folder + "/a release/lib/bourse-cli.jar", "run");
    }

    @Test
    void missingAndOutdatedToolsAreInstalledOnceWithOneLineEach() throws Exception {
        aMachineWithOutdatedTools();
        conda("");

        assertThat(run("my tree/bourse", "test"))
                .startsWith(
                        installing("JDK 25", "jdk"),
                        installing("Maven 3.8+", "maven"),
                        installing("Node.js 20.19+ or 22.12+", "node"),
                        building("tools/cli/develop"),
                        "-Xmx1g");
        assertThat(run("my tree/bourse", "test")).noneMatch(line -> line.startsWith("bourse:"));
    }

    @Test
    void onlyTheCommandsForDevelopersGetTheInstalledToolsOnTheirPath() throws Exception {
        program(folder.resolve("jdk/bin/java"), "#!/bin/sh\nnode --version\n");
        aMachineWithOutdatedTools();
        conda("");

        assertThat(run("my tree/bourse", "test")).endsWith("v24.0.0");
        assertThat(run("my tree/bourse", "sandbox")).endsWith("v18.20.4");
    }

    @Test
    void aFailedInstallationShowsItsCauseAndIsRetried() throws Exception {
        aMachineWithOutdatedTools();
        conda("case $5 in */node) echo 'no network'; exit 1 ;; esac");

        assertThat(run("my tree/bourse", "run"))
                .endsWith(
                        "no network",
                        "bourse: this machine lacks Node.js 20.19+ or 22.12+."
                                + " Install with: conda install --channel conda-forge nodejs=24");

        conda("");
        assertThat(run("my tree/bourse", "run"))
                .startsWith(installing("Node.js 20.19+ or 22.12+", "node"), building("tools/cli"));
    }

    @Test
    void withoutCondaOneCommandInstallsEverythingThatIsMissing() throws Exception {
        aMachineWithOutdatedTools();
        String lacks = "bourse: this machine lacks JDK 25, Maven 3.8+, Node.js 20.19+ or 22.12+, and has no conda"
                + " client (micromamba, mamba or conda) for automatic setup. Install with: ";

        aptCache("18.20.4+dfsg-1");
        assertThat(run("my tree/bourse", "run"))
                .containsExactly(lacks + "conda install --channel conda-forge openjdk=25 maven=3 nodejs=24");

        program(folder.resolve("bin/brew"), "");
        assertThat(run("my tree/bourse", "run")).containsExactly(lacks + "brew install openjdk@25 maven node");

        aptCache("20.19.2+dfsg-1");
        assertThat(run("my tree/bourse", "run"))
                .containsExactly(lacks + "sudo apt-get install openjdk-25-jdk-headless maven nodejs npm");
    }

    @Test
    void aBuiltTreeRunsWithoutTheBuildTools() throws Exception {
        run("my tree/bourse", "run");
        Files.delete(folder.resolve("bin/mvn"));
        Files.delete(folder.resolve("bin/node"));

        assertThat(run("my tree/bourse", "run")).startsWith("-Xmx1g");
    }

    @Test
    void aNewerJdkGetsAWarning() throws Exception {
        write(folder.resolve("jdk/release"), "JAVA_VERSION=\"26\"\n");

        assertThat(run("my tree/bourse", "run"))
                .startsWith("bourse: warning: Bourse is tested on JDK 25, and " + folder + "/jdk is newer")
                .endsWith("run");
    }

    /** Replaces the JDK, Maven and Node.js with old versions, and keeps current ones as packages for conda. */
    private void aMachineWithOutdatedTools() throws IOException {
        Path packages = folder.resolve("packages");
        Files.createDirectories(packages.resolve("jdk/lib"));
        Files.move(folder.resolve("jdk"), packages.resolve("jdk/lib/jvm"));
        Files.createDirectories(packages.resolve("jdk/lib/jvm/lib/security"));
        Files.createSymbolicLink(
                Files.createDirectories(packages.resolve("jdk/bin")).resolve("javac"), Path.of("../lib/jvm/bin/javac"));
        program(packages.resolve("maven/bin/mvn"), Files.readString(folder.resolve("bin/mvn")));
        program(packages.resolve("node/bin/node"), "#!/bin/sh\necho v24.0.0\n");
        write(folder.resolve("jdk/release"), "JAVA_VERSION=\"17.0.15\"\n");
        program(folder.resolve("jdk/bin/javac"), "");
        program(folder.resolve("bin/mvn"), "#!/bin/sh\necho 'Apache Maven 3.6.3'\n");
        program(folder.resolve("bin/node"), "#!/bin/sh\necho v18.20.4\n");
    }

    /** A conda client that lists a hundred packages, and then runs this command. */
    private void conda(String command) throws IOException {
        program(folder.resolve("bin/micromamba"), """
            #!/bin/sh
            cp -RP "%s/packages/${5##*/}" "$5" && mkdir "$5/conda-meta"
            printf '%s'
            %s
            """.formatted(folder, "a package\\n".repeat(100), command));
    }

    private void aptCache(String versionOfNode) throws IOException {
        program(folder.resolve("bin/apt-cache"), """
            #!/bin/sh
            case $3 in nodejs) version=%s ;; maven) version=3.9.9-1 ;; *) version=25.0.1+8-1 ;; esac
            echo "Version: $version"
            """.formatted(versionOfNode));
    }

    private String installing(String title, String name) {
        return "bourse: installing " + title + " from conda-forge into " + folder + "/my cache/bourse/" + name;
    }

    @Test
    void theAotCacheIsKeyedByTheJdkTheFlagsAndTheJars() throws Exception {
        List<Path> caches = new ArrayList<>(List.of(trainedCache()));
        assertThat(run("my tree/bourse", "sandbox")).contains("-XX:AOTCache=" + caches.getFirst());

        for (Path file : List.of(
                folder.resolve("jdk/release"),
                tree.resolve("tools/cli/jvm/all.flags"),
                tree.resolve("tools/cli/target/lib/bourse-web.jar"),
                tree.resolve("tools/cli/target/lib/netty.jar"))) {
            write(file, "JAVA_VERSION=\"25.0.2\"\n");
            caches.add(trainedCache());
        }

        assertThat(caches).doesNotHaveDuplicates();
    }

    @Test
    void anAotCacheThatIsDamagedOrWritableByOthersIsDeleted() throws Exception {
        Path damaged = trainedCache();
        write(Path.of(damaged + ".cksum"), "1 0");
        assertThat(run("my tree/bourse", "run")).noneMatch(flag -> flag.startsWith("-XX:AOTCache"));
        assertThat(damaged).doesNotExist();

        Path writable = Files.setPosixFilePermissions(trainedCache(), PosixFilePermissions.fromString("r---w----"));
        assertThat(run("my tree/bourse", "run")).noneMatch(flag -> flag.startsWith("-XX:AOTCache"));
        assertThat(writable).doesNotExist();
    }

    @Test
    void jvmOptionsOtherThanSystemPropertiesTurnTheAotCacheOff() throws Exception {
        Path cache = trainedCache();

        for (String variable : List.of("BOURSE_JAVA_OPTIONS", "JAVA_TOOL_OPTIONS", "JDK_JAVA_OPTIONS")) {
            assertThat(run(Map.of(variable, "-Da=b"), "my tree/bourse", "run")).contains("-XX:AOTCache=" + cache);
            assertThat(run(Map.of(variable, "-Da=b -Xshare:off"), "my tree/bourse", "run"))
                    .noneMatch(flag -> flag.contains("bourse.aot"));
        }
    }

    /** Writes an empty file with its checksum where 'run' would train the cache, inside this test's folder. */
    private Path trainedCache() throws IOException {
        Path cache = run("my tree/bourse", "run").stream()
                .filter(flag -> flag.startsWith("-Dbourse.aot.file=" + folder))
                .map(flag -> Path.of(flag.substring(flag.indexOf('=') + 1)))
                .findFirst()
                .orElseThrow();
        write(cache, "");
        write(Path.of(cache + ".cksum"), "4294967295 0");
        return Files.setPosixFilePermissions(cache, PosixFilePermissions.fromString("r--------"));
    }

    private static String building(String module) {
        return "bourse: building " + module + ", the first time takes a minute or more";
    }

    private String collectorWith(String variable, String flag) throws IOException {
        Map<String, String> variables = new HashMap<>(Map.of("BOURSE_JAVA_OPTIONS", "-Xlog:gc --version"));
        variables.merge(variable, " " + flag, String::concat);
        return run(variables, "my tree/bourse", "start", "gateway").stream()
                .filter(line -> line.contains("[gc] Using"))
                .collect(Collectors.joining());
    }

    private List<String> run(String program, String... arguments) throws IOException {
        return run(Map.of(), program, arguments);
    }

    private List<String> run(Map<String, String> variables, String program, String... arguments) throws IOException {
        List<String> command = new ArrayList<>(List.of(folder.resolve(program).toString()));
        command.addAll(List.of(arguments));
        ProcessBuilder builder = new ProcessBuilder(command).redirectErrorStream(true);
        builder.environment().clear();
        builder.environment().putAll(variables);
        builder.environment().put("PATH", folder.resolve("bin").toString());
        builder.environment().put("XDG_CACHE_HOME", folder.resolve("my cache").toString());
        builder.environment().put("JAVA_HOME", folder.resolve("jdk").toString());
        return new String(builder.start().getInputStream().readAllBytes(), StandardCharsets.UTF_8)
                .lines()
                .toList();
    }

    private static void write(Path file, String text) throws IOException {
        Files.createDirectories(file.getParent());
        Files.writeString(file, text);
    }

    private static void program(Path file, String text) throws IOException {
        write(file, text);
        assertThat(file.toFile().setExecutable(true)).isTrue();
    }
}
