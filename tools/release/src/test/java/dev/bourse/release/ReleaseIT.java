package dev.bourse.release;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.abort;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.bourse.platform.config.SettingSources;
import dev.bourse.platform.process.ChildProcess;
import dev.bourse.platform.process.DocumentExamples;
import dev.bourse.platform.process.FreePorts;
import dev.bourse.platform.process.JavaCommand;
import dev.bourse.platform.process.Processes;
import dev.bourse.platform.process.Program;
import dev.bourse.platform.time.Polling;
import dev.bourse.programs.ExternalProgram;
import dev.bourse.programs.Installer;
import dev.bourse.programs.MissingProgramException;
import dev.bourse.programs.Programs;
import dev.bourse.servers.EmbeddedPostgres;
import dev.bourse.servers.EmbeddedRedis;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Uses what {@code ./bourse release} has made, as a stranger would. If root runs it, Bourse runs as other users. */
@Tag("long")
class ReleaseIT {
    private static final Path ROOT = Path.of(System.getProperty("bourse.root"));
    private static final Path RELEASE = ROOT.resolve("target/release");
    private static final List<String> PASSWORDS = List.of(
            "POSTGRES_PASSWORD",
            "GATEWAY_PASSWORD",
            "REPORTING_PASSWORD",
            "WEB_PASSWORD",
            "REDIS_PASSWORD",
            "OPERATOR_PASSWORD",
            "GRAFANA_PASSWORD");
    private static final String GUIDE = "guides/test-suites.md";
    private static final int NOBODY = 65_534;
    private static final int USER_OF_IMAGE = 65_532;

    @TempDir
    static Path folder;

    private static Path archive;
    private static Path sandboxArchive;
    private static String name;

    /** Ten for the exchange, then the page, Redis and PostgreSQL. The system gives none of these to a client. */
    private final int ports = FreePorts.firstOf(13);

    private final int port = ports + 10;

    @BeforeAll
    static void unpackTheArchives() throws IOException {
        assertThat(RELEASE.resolve("SHA256SUMS"))
                .withFailMessage("there is no release: ./bourse release makes it")
                .exists();
        String file = names(RELEASE).stream()
                .filter(each -> each.matches("bourse-\\d.*\\.tar\\.gz"))
                .findFirst()
                .orElseThrow();
        name = file.replace(".tar.gz", "");
        Files.setPosixFilePermissions(folder, PosixFilePermissions.fromString("rwxr-xr-x"));
        archive = unpack(RELEASE.resolve(file), "with a space").resolve(name);
        sandboxArchive = unpack(RELEASE.resolve(sandboxName() + ".tar.gz"), "with a space")
                .resolve(sandboxName());
    }

    private static String sandboxName() {
        return name.replace("bourse-", "bourse-sandbox-");
    }

    @Test
    void theArchiveTakesAnOrderWithoutBuildToolsAndAsAnyUser() throws Exception {
        Path tools = Files.createDirectory(folder.resolve("tools"));
        for (String tool : List.of("mvn", "node", "npm")) {
            Files.createSymbolicLink(tools.resolve(tool), Path.of("/usr/bin/false"));
        }
        Files.setPosixFilePermissions(tools, PosixFilePermissions.fromString("rwxr-xr-x"));
        Path home = ownedBy(NOBODY, Files.createDirectory(folder.resolve("my home")));
        Map<String, String> environment = settings();
        environment.put("HOME", home.toString());
        environment.put("JAVA_HOME", System.getProperty("java.home"));
        environment.put(
                "PATH",
                tools + ":" + provide(Programs.REDIS).getParent() + ":"
                        + provide(Programs.POSTGRES).getParent() + ":/usr/bin:/bin");

        List<String> command = as(NOBODY);
        command.addAll(List.of(archive.resolve("bin/bourse").toString(), "run"));

        takesAnOrder(process(command, environment).directory(home.toFile()));
    }

    @Test
    void theArchiveHasTheDocumentsWithThePagesAndPicturesToWhichTheyLink() throws IOException {
        Pattern link = Pattern.compile("]\\(([^)#:\\s]+\\.(?:md|png))[#)]");
        List<Path> linked = new ArrayList<>();
        try (Stream<Path> files = Files.walk(archive.resolve("docs"))) {
            for (Path page :
                    files.filter(file -> file.toString().endsWith(".md")).toList()) {
                link.matcher(Files.readString(page))
                        .results()
                        .forEach(found -> linked.add(page.resolveSibling(found.group(1))));
            }
        }

        assertThat(linked)
                .hasSizeGreaterThan(100)
                .allSatisfy(file -> assertThat(file).exists());
        assertThat(archive.resolve("README.md")).content().contains("bin/bourse .", "./bourse run");
        assertThat(archive.resolve("docs/node_modules")).doesNotExist();
        assertThat(Program.runOrThrow("find", archive.toString(), "!", "-perm", "-o=r"))
                .isBlank();
    }

    @Test
    void systemdAcceptsTheUnit() throws IOException {
        assumeTrue(Files.exists(Path.of("/usr/bin/systemd-analyze")), "this machine has no systemd-analyze");
        // It checks that the program exists.
        Path installed = Files.createSymbolicLink(folder.resolve("opt"), archive);
        Path unit = Files.writeString(
                folder.resolve("bourse.service"),
                Files.readString(archive.resolve("bourse.service")).replace("/opt/bourse", installed.toString()));

        Program.Result result = Program.run("/usr/bin/systemd-analyze", "verify", unit.toString());

        assertThat(result.text()).doesNotContain("bourse.service");
        assertThat(result.code()).as(result.text()).isZero();
    }

    @Test
    void theSandboxArchiveIsSmallAndHasTheNoticesOfItsLibraries() throws IOException {
        assertThat(Files.size(RELEASE.resolve(sandboxName() + ".tar.gz")))
                .isLessThan(Files.size(RELEASE.resolve(name + ".tar.gz")) / 5);
        assertThat(sandboxArchive.resolve("THIRD-PARTY-NOTICES.txt"))
                .content()
                .contains("io.vertx:vertx-core ", "lightweight-charts ")
                .doesNotContain("duckdb_jdbc");
    }

    @Test
    void theSandboxArchiveRunsASandboxAsAnyUser() throws IOException, InterruptedException {
        List<String> command = as(NOBODY);
        command.add(sandboxArchive.resolve("bin/bourse").toString());

        runsASandbox(command, Map.of("PATH", "/usr/bin:/bin", "JAVA_HOME", System.getProperty("java.home")));
    }

    @Test
    void theLinuxArchiveTakesAnyUserFromItsReadmeToAReportOnItsOwnRuntime() throws IOException {
        assumeTrue(System.getProperty("os.name").equals("Linux"), "the archive is built only on Linux");
        String file = sandboxName() + "-linux-" + Program.runOrThrow("uname", "-m") + ".tar.gz";
        Path unpacked = unpack(RELEASE.resolve(file), "for linux").resolve(sandboxName());
        Path home = ownedBy(NOBODY, Files.createDirectory(folder.resolve("a new user")));
        String bot = Files.readString(unpacked.resolve("README.md")).replaceFirst("(?s).*?```python(.*?)```.*", "$1");
        List<String> command = as(NOBODY);
        command.addAll(List.of(unpacked.resolve("bin/bourse").toString(), "crashtest", "--", "python3", "-c", bot));
        Map<String, String> environment =
                Map.of("PATH", "/usr/bin:/bin", "BOURSE_JAVA_OPTIONS", "-XshowSettings:properties");

        Program.Result result = Program.run(process(command, environment).directory(home.toFile()));

        assertThat(result.text()).contains("java.home = " + unpacked.resolve("runtime"));
        assertThat(result.code()).as(result.text()).isEqualTo(1);
        assertThat(home.resolve("crashtest/report.html")).exists();
    }

    @Test
    void theSandboxArchiveFindsTheBugOfABot() throws IOException {
        Path project = Files.createDirectory(folder.resolve("a crash test"));
        List<String> command = List.of(
                sandboxArchive.resolve("bin/bourse").toString(),
                "crashtest",
                "--paused",
                "--duration=2m",
                "--faults=[{\"fault\":\"fill-crosses-cancel\"}]",
                "--expect=position <= 1",
                "--",
                "node",
                ROOT.resolve("clients/binance/bots/chase.js").toString());
        Map<String, String> environment =
                Map.of("PATH", System.getenv("PATH"), "JAVA_HOME", System.getProperty("java.home"));

        Program.Result result = Program.run(process(command, environment).directory(project.toFile()));

        assertThat(result.text()).contains("your cancel crossed a fill");
        assertThat(result.code()).isEqualTo(1);
        assertThat(project.resolve("crashtest/report.html")).exists();
    }

    @Test
    void theImageRunsASandboxAndTakesAnOrderWithTheSettingsOfTheComposeFile() throws Exception {
        Path file = RELEASE.resolve(name + "-image.tar");
        assumeTrue(Files.exists(file), "the release has no image, which needs Debian's packages");
        Path saved = unpack(file, "saved");
        JsonObject manifest = new JsonArray(Files.readString(saved.resolve("manifest.json"))).getJsonObject(0);
        for (Object layer : manifest.getJsonArray("Layers")) {
            unpack(saved.resolve(layer.toString()), "image");
        }
        JsonObject image =
                new JsonObject(Files.readString(saved.resolve(manifest.getString("Config")))).getJsonObject("config");
        JsonObject service = compose().getJsonObject("bourse");
        assertThat(manifest.getJsonArray("RepoTags")).containsExactly(service.getString("image"));
        assertThat(archive.resolve("k8s/base/web.yaml")).content().contains("image: " + service.getString("image"));
        assertThat(image.getString("User")).isEqualTo(USER_OF_IMAGE + ":" + USER_OF_IMAGE);

        Map<String, String> environment = new HashMap<>();
        words(image, "Env").forEach(line -> environment.put(line.split("=", 2)[0], line.split("=", 2)[1]));
        List<String> readOnly = inTheImage();
        readOnly.addAll(List.of("--remount-ro", "/tmp", "--remount-ro", "/data"));
        readOnly.addAll(words(image, "Entrypoint"));
        runsASandbox(readOnly, environment);
        service.getJsonObject("environment").forEach(each -> environment.put(each.getKey(), "" + each.getValue()));
        environment.putAll(settings());
        // The test stays on loopback, where demo accounts are allowed.
        environment.putAll(Map.of("BOURSE_WEB_HOST", "127.0.0.1", "BOURSE_MANAGEMENT_HOST", "127.0.0.1"));
        loadsItsNativeLibraries(environment);
        try (EmbeddedRedis redis =
                        EmbeddedRedis.at(folder.resolve("redis"), ports + 11).start();
                EmbeddedPostgres postgres = EmbeddedPostgres.at(folder.resolve("postgres"), ports + 12)
                        .start()) {
            environment.put("BOURSE_REDIS_URL", redis.url());
            postgres.settings()
                    .forEach((key, url) -> assertThat(environment.put(SettingSources.variable(key), url))
                            .startsWith(url.substring(0, url.indexOf(':', "postgresql:".length()))));
            List<String> command = inTheImage();
            command.addAll(words(image, "Entrypoint"));
            command.addAll(words(service, "command"));

            takesAnOrder(process(command, environment));
        }
    }

    @Test
    void theComposeFileIsValidAndOpensPortsOnLoopbackOnly() throws IOException {
        JsonObject services = compose();

        assertThat(services.fieldNames()).containsOnly("bourse", "postgres", "redis", "prometheus", "grafana");
        assertThat(services.fieldNames().stream()
                        .map(service -> services.getJsonObject(service).getJsonArray("ports", JsonArray.of()))
                        .flatMap(ports -> BillOfMaterials.objects(ports).stream())
                        .map(each -> each.getString("host_ip") + ":" + each.getString("published")))
                .containsOnly("127.0.0.1:8080", "127.0.0.1:3000");
    }

    @Test
    void theComposeFileHasNoPasswordOfItsOwn() {
        for (String omitted : PASSWORDS) {
            Program.Result result = compose(
                    PASSWORDS.stream().filter(each -> !each.equals(omitted)).toList());

            assertThat(result.code()).isNotZero();
            assertThat(result.text()).contains(omitted, "write it to .env");
        }
    }

    @Test
    void everyLibraryIsInTheBillOfMaterialsAndHasItsNotice() throws IOException {
        List<JsonObject> components = BillOfMaterials.objects(
                new JsonObject(Files.readString(RELEASE.resolve(name + ".cdx.json"))).getJsonArray("components"));
        List<String> listed = components.stream()
                .map(each -> each.getString("name") + "-" + each.getString("version"))
                .toList();
        JsonObject page = new JsonObject(Files.readString(ROOT.resolve("webroot/package.json")));
        List<String> shipped = Stream.concat(
                        names(archive.resolve("lib/lib")).stream().map(jar -> jar.replace(".jar", "")),
                        page.getJsonObject("dependencies").stream().map(each -> each.getKey() + "-" + each.getValue()))
                .toList();
        String notices = Files.readString(archive.resolve("THIRD-PARTY-NOTICES.txt"));

        assertThat(shipped).hasSizeGreaterThan(50).isSubsetOf(listed);
        assertThat(shipped)
                .filteredOn(library -> !library.startsWith("bourse-"))
                .allMatch(library -> notices.contains(library.replaceFirst("-(\\d+\\.)", " $1") + " ("));
        assertThat(components)
                .extracting(each -> each.getString("bom-ref"))
                .doesNotHaveDuplicates()
                .anyMatch(reference -> reference.matches("pkg:maven/.*/jackson-core@.* in hazelcast-.*"));
        assertThat(notices).contains("    contains com.fasterxml.jackson.core:jackson-core ");
        assertThat(List.of("Apache-2.0", "MIT", "BSD-2-Clause", "BSD-3-Clause", "EPL-2.0"))
                .allMatch(license -> notices.contains("\nLicense " + license + "\n"));
    }

    @Test
    void theChecksumsCoverTheFatJarsAndTheClients() {
        Program.Result checked = Program.run(new ProcessBuilder(
                        "/bin/sh", "-c", "sha256sum -c SHA256SUMS 2>/dev/null || shasum -a 256 -c SHA256SUMS")
                .directory(RELEASE.toFile()));

        assertThat(checked.code()).as(checked.text()).isZero();
        assertThat(checked.text())
                .contains(
                        name + ".tar.gz: OK",
                        "jars/bourse-gateway-",
                        "jars/bourse-exchange-node-",
                        "jars/bourse-exchange-data-",
                        "jars/bourse-exchange-history-",
                        ".tgz: OK");
    }

    @Test
    void pytestFindsTheFixtureInTheWheelAndRunsTheTestsOfTheGuideWithTheSandboxArchive() throws IOException {
        Path project = Files.createDirectory(folder.resolve("a bot"));
        Files.writeString(
                project.resolve("test_bot.py"),
                DocumentExamples.of(GUIDE, "python").getFirst() + """

            def test_the_other_members(bourse_sandbox):
                from bourse_client import Problem, Sandbox, SimulationError
                start = bourse_sandbox.time
                bourse_sandbox.step("5m")
                assert (bourse_sandbox.time - start).seconds == 300
                bourse_sandbox.set_balance("USDT", 100)
                with pytest.raises(Problem, match="insufficient"):
                    bourse_sandbox.trader().client().buy("BTCUSDT", "0.1", price="60000")
                with pytest.raises(Problem, match="never-saved"):
                    bourse_sandbox.call("restore", name="never-saved")
                with pytest.raises(SimulationError, match="missing.yaml"):
                    Sandbox(scenario="missing.yaml")
            """);
        String python = provide(Programs.PANDAS).toString();
        String wheel = names(RELEASE.resolve("clients")).stream()
                .filter(file -> file.endsWith(".whl"))
                .findFirst()
                .orElseThrow();
        Map<String, String> environment = Map.of(
                "PATH", sandboxArchive.resolve("bin") + ":/usr/bin:/bin",
                "JAVA_HOME", System.getProperty("java.home"),
                "PYTHONPATH", RELEASE.resolve("clients").resolve(wheel).toString());

        Program.Result result = Program.run(process(List.of(python, "-m", "pytest", "--strict-markers"), environment)
                .directory(project.toFile()));

        assertThat(result.code()).as(result.text()).isZero();
        assertThat(result.text()).contains("3 passed");
    }

    private void runsASandbox(List<String> program, Map<String, String> environment)
            throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(program);
        command.addAll(List.of("sandbox", "--port=" + port, "--json", "--until-eof"));
        Process sandbox =
                ChildProcess.withoutLog(process(command, environment).redirectError(ProcessBuilder.Redirect.INHERIT));
        try (HttpClient client = HttpClient.newHttpClient()) {
            assertThat(sandbox.inputReader(StandardCharsets.UTF_8).readLine()).contains("alice");
            assertThat(call(client, "marketdata/orderBook/L2?symbol=BTCUSDT", "", null))
                    .contains("price");
            assertThat(call(client, "analysis/instruments", "", null)).contains("instruments");
        } finally {
            sandbox.getOutputStream().close();
            sandbox.waitFor();
        }
    }

    private void takesAnOrder(ProcessBuilder command) throws IOException, InterruptedException {
        List<String> output = new CopyOnWriteArrayList<>();
        Process bourse = ChildProcess.start(command, folder.resolve("bourse-" + port + ".log"), output::add)
                .process();
        try (HttpClient client = HttpClient.newHttpClient()) {
            await().pollInterval(Polling.SLOW).untilAsserted(() -> {
                String printed = String.join("\n", output);
                if (!bourse.isAlive()) {
                    throw new IllegalStateException("Bourse has ended: " + printed);
                }
                assertThat(printed).contains("up after");
            });
            String token = new JsonObject(call(client, "demo", "", "")).getString("accessToken");
            String order = "{\"symbol\":\"AERO01\",\"side\":\"buy\",\"orderType\":\"market\",\"quantity\":\"10\"}";

            // The first simulated seller may come after the first order.
            await().pollInterval(Polling.SLOW).until(() -> {
                call(client, "order", token, order);
                return call(client, "positions", token, null).contains("AERO01");
            });
        } finally {
            // A supervised process ends with its input.
            bourse.getOutputStream().close();
            Processes.awaitOrKill(bourse, Duration.ofMinutes(1));
        }
    }

    /** Sends a POST, or a GET if the body is null. */
    private String call(HttpClient client, String path, String token, @Nullable String body) {
        HttpRequest.Builder request = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + "/v1/" + path))
                .version(HttpClient.Version.HTTP_1_1);
        if (!token.isEmpty()) {
            request.header("Authorization", "Bearer " + token).header("Content-Type", "application/json");
        }
        if (body != null) {
            request.POST(HttpRequest.BodyPublishers.ofString(body));
        }
        return client.sendAsync(request.build(), HttpResponse.BodyHandlers.ofString())
                .join()
                .body();
    }

    private Map<String, String> settings() {
        Map<String, String> settings = new HashMap<>(Map.of(
                "BOURSE_WEB_PORT",
                String.valueOf(port),
                "BOURSE_EXCHANGE_PORT",
                String.valueOf(ports),
                "BOURSE_NODE_SUPERVISED",
                "true",
                "BOURSE_LOG_CONSOLE",
                "true",
                "BOURSE_PARTICIPANTS_STOCKS",
                "5",
                "BOURSE_JAVA_OPTIONS",
                String.join(" ", JavaCommand.QUICK_START)));
        Stream.of("MANAGEMENT", "GATEWAY", "FIX", "MARKETDATA", "HISTORY", "REPORTING")
                .forEach(group -> settings.put("BOURSE_" + group + "_PORT", "0"));
        return settings;
    }

    private static void loadsItsNativeLibraries(Map<String, String> environment) throws IOException {
        String main = NativeLibraries.class.getName();
        Path file = folder.resolve("image/probe/" + main.replace('.', '/') + ".class");
        Files.createDirectories(file.getParent());
        Files.copy(NativeLibraries.class.getResourceAsStream("NativeLibraries.class"), file);
        Program.runOrThrow("chmod", "-R", "a+rX", folder.resolve("image/probe").toString());
        List<String> command = inTheImage();
        command.addAll(List.of("java", "-cp", "/probe:/opt/bourse/lib/lib/*", main));

        Program.Result result = Program.run(process(command, environment));

        assertThat(result.code()).as(result.text()).isZero();
    }

    /** As an engine starts a container: the image is all that it sees, and only its volume can be written. */
    private static List<String> inTheImage() throws IOException {
        Path image = folder.resolve("image");
        Files.createDirectories(image.resolve("proc"));
        Files.createDirectories(image.resolve("dev"));
        List<String> command = as(USER_OF_IMAGE);
        command.addAll(List.of(provide(Programs.BUBBLEWRAP).toString(), "--unshare-user", "--uid", "" + USER_OF_IMAGE));
        command.addAll(List.of("--die-with-parent", "--ro-bind", image.toString(), "/", "--bind", "/proc", "/proc"));
        command.addAll(List.of("--dev", "/dev", "--tmpfs", "/tmp", "--bind", image + "/data", "/data"));
        command.addAll(List.of("--chdir", "/data"));
        Program.Result allowed = Program.run(
                provide(Programs.BUBBLEWRAP).toString(), "--unshare-user", "--ro-bind", "/", "/", "/bin/sh", "-c", ":");
        assumeTrue(allowed.code() == 0, "this system allows no user namespaces: " + allowed.text());
        return command;
    }

    private static JsonObject compose() throws IOException {
        Program.Result result = compose(PASSWORDS);
        assertThat(result.code()).as(result.text()).isZero();
        return new JsonObject(result.text()).getJsonObject("services");
    }

    private static Program.Result compose(List<String> passwords) {
        Map<String, String> environment = new HashMap<>();
        passwords.forEach(password -> environment.put(password, "7f3a91c04be2d6581ca90e47"));
        List<String> command = List.of(provide(Programs.COMPOSE).toString(), "config", "--format", "json");
        return Program.run(process(command, environment)
                .directory(archive.resolve("k8s/compose").toFile()));
    }

    private static ProcessBuilder process(List<String> command, Map<String, String> environment) {
        ProcessBuilder process = new ProcessBuilder(command);
        process.environment().clear();
        process.environment().putAll(environment);
        return process;
    }

    private static List<String> as(int user) {
        return new ArrayList<>(
                Installer.isRoot()
                        ? List.of("setpriv", "--reuid=" + user, "--regid=" + user, "--clear-groups")
                        : List.of());
    }

    private static Path ownedBy(int user, Path path) throws IOException {
        return Installer.isRoot() ? Files.setAttribute(path, "unix:uid", user) : path;
    }

    private static Path unpack(Path file, String into) throws IOException {
        Path target = Files.createDirectories(folder.resolve(into));
        Files.setPosixFilePermissions(target, PosixFilePermissions.fromString("rwxr-xr-x"));
        // The strictest umask shows a folder that has no entry of its own.
        Program.runOrThrow(
                "/bin/sh", "-c", "umask 077 && tar -xpf \"$0\" -C \"$1\"", file.toString(), target.toString());
        return target;
    }

    private static Path provide(ExternalProgram program) {
        try {
            return Installer.ofThisUser(note -> {}).provide(program);
        } catch (MissingProgramException missing) {
            return abort(String.valueOf(missing.getMessage()));
        }
    }

    private static List<String> words(JsonObject object, String key) {
        return object.getJsonArray(key).stream().map(String::valueOf).toList();
    }

    private static List<String> names(Path parent) throws IOException {
        try (Stream<Path> files = Files.list(parent)) {
            return files.map(file -> file.getFileName().toString()).toList();
        }
    }
}
