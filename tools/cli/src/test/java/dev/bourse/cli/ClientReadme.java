package dev.bourse.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.agrona.DirectBuffer;

/**
 * Does what the README of a client tells a stranger: installs the built package in an empty folder, and runs the
 * examples. They run as printed, except that the ports are those of the test's Bourse.
 *
 * @param name the folder of the client in {@code clients}
 * @param address address of the page and of all calls
 */
record ClientReadme(String name, Path folder, String address, int binaryPort) {
    private static final String PACK_AS_RELEASED = """
            TSC="$SOURCE/node_modules/.bin/tsc"
            npm pack --silent "$SOURCE"
            """;

    /** The compiler of the page takes a tenth of the time of the client's own. */
    private static final String PACK_QUICKLY = """
            TSC="$SOURCE/../../webroot/node_modules/.bin/tsc"
            "$TSC" -p "$SOURCE" --outDir client/dist
            cp "$SOURCE/package.json" client
            npm pack --silent --ignore-scripts ./client
            """;

    /** The first query starts a process, which on a busy machine takes longer than a client waits. */
    private static final String AWAIT_FIRST_QUERY = """
        import os
        from bourse_client import Bourse, Problem
        bourse = Bourse.demo(os.environ["BOURSE_URL"])
        for attempt in range(10):
            try:
                bourse.query("SELECT 1")
                break
            except Problem as late:
                print(late)
        """;

    /** Returns the output of the examples. The folder {@code venv} then has the client. */
    String runInPython() throws Exception {
        assumeTrue(System.getenv("PANDAS_PYTHON") != null, "PANDAS_PYTHON is not set; ./bourse test sets it");
        Files.writeString(folder.resolve("trade.py"), examples("python"));
        shell("""
            "$PANDAS_PYTHON" -m pip wheel --quiet --no-build-isolation --no-index --no-deps "$SOURCE"
            "$PANDAS_PYTHON" -m venv --system-site-packages --without-pip venv
            pip() { venv/bin/python -m pip --isolated "$@" --no-index --ignore-installed; }
            """ + examples("bash") + "ls venv/lib/*/site-packages/bourse_client/py.typed");
        Files.writeString(folder.resolve("wait.py"), AWAIT_FIRST_QUERY);
        return shell("venv/bin/python wait.py; venv/bin/python trade.py");
    }

    /** Returns the output of the examples, and checks them against the declarations of the package. */
    String runInNode() throws Exception {
        Files.writeString(folder.resolve("trade.mjs"), examples("js"));
        shell("""
            export npm_config_prefer_offline=true npm_config_audit=false
            echo '{}' > package.json
            """ + (Boolean.getBoolean("bourse.all") ? PACK_AS_RELEASED : PACK_QUICKLY) + examples("bash") + """
            cp trade.mjs trade.mts
            "$TSC" --strict --noEmit --module nodenext --target es2023 trade.mts
            """);
        return shell("node trade.mjs");
    }

    /** Returns the output of the example. Its class path is the jar and the library that the jar's pom names. */
    String runInJava17() throws Exception {
        Optional<Path> jdk = java17();
        Optional<Path> jar = filesOf(source().resolve("target")).stream()
                .filter(file -> file.toString().matches(".*/bourse-client-[0-9.]+(-SNAPSHOT)?\\.jar"))
                .findFirst();
        assumeTrue(jdk.isPresent(), "there is no JDK 17 in /usr/lib/jvm, and JAVA17_HOME names none");
        assertThat(jar).as("the jar of the client").isPresent();
        Path agrona = Path.of(DirectBuffer.class
                .getProtectionDomain()
                .getCodeSource()
                .getLocation()
                .toURI());
        try (FileSystem files = FileSystems.newFileSystem(jar.orElseThrow())) {
            assertThat(files.getPath("META-INF/maven/dev.bourse/bourse-client/pom.xml"))
                    .content()
                    .doesNotContain("<parent>", "${")
                    .containsPattern("<artifactId>agrona</artifactId>\\s*<version>\\d");
            assertThat(files.getPath("META-INF/MANIFEST.MF")).content().doesNotContain("Class-Path");
        }
        Path lib = Files.createDirectory(folder.resolve("lib"));
        Files.copy(jar.orElseThrow(), lib.resolve("bourse-client.jar"));
        Files.copy(agrona, lib.resolve("agrona.jar"));
        Files.writeString(folder.resolve("Trade.java"), examples("java"));
        return shell("PATH='" + jdk.orElseThrow().resolve("bin") + "':$PATH\n" + examples("bash"));
    }

    /** Runs a script in the folder and returns its output. {@code SOURCE} is the folder of the client. */
    String shell(String script) throws IOException, InterruptedException {
        Command.Result result = Command.run(
                Map.of("SOURCE", source().toString(), "BOURSE_URL", address, "FOLDER", folder.toString()),
                "bash",
                "-ec",
                "cd \"$FOLDER\"\n" + script);
        assertThat(result.code()).as("%s%n%s", script, result).isZero();
        return String.join("\n", result.out());
    }

    private String examples(String language) throws IOException {
        return Pattern.compile("```" + language + "\n(.*?)```", Pattern.DOTALL)
                .matcher(Files.readString(source().resolve("README.md")))
                .results()
                .map(example -> example.group(1))
                .collect(Collectors.joining())
                .replace("\"localhost\", 8095", "\"localhost\", " + binaryPort)
                .replace("http://localhost:8080", address);
    }

    private Path source() {
        return Command.ROOT.resolve("clients").resolve(name).toAbsolutePath().normalize();
    }

    private static Optional<Path> java17() throws IOException {
        Stream<Path> installed = filesOf(Path.of("/usr/lib/jvm")).stream()
                .filter(jdk -> String.valueOf(jdk.getFileName()).contains("-17-"));
        return Stream.concat(Stream.ofNullable(System.getenv("JAVA17_HOME")).map(Path::of), installed)
                .filter(jdk -> Files.isExecutable(jdk.resolve("bin/javac")))
                .findFirst();
    }

    private static List<Path> filesOf(Path parent) throws IOException {
        if (!Files.isDirectory(parent)) {
            return List.of();
        }
        try (Stream<Path> files = Files.list(parent)) {
            return files.sorted().toList();
        }
    }
}
