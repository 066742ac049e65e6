package dev.bourse.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.hazelcast.client.HazelcastClient;
import com.hazelcast.client.config.ClientConfig;
import com.hazelcast.config.Config;
import com.hazelcast.config.JoinConfig;
import com.hazelcast.core.Hazelcast;
import com.hazelcast.core.HazelcastInstance;
import dev.bourse.exchange.access.Keyring;
import dev.bourse.exchange.access.ProcessRole;
import dev.bourse.exchange.client.ExchangeAddress;
import dev.bourse.exchange.client.ExchangeConnection;
import dev.bourse.exchange.client.NodePorts;
import dev.bourse.exchange.output.OutputReader;
import dev.bourse.platform.cluster.Eventually;
import dev.bourse.platform.http.ConnectionGuard;
import dev.bourse.platform.http.Strangers;
import dev.bourse.platform.process.ChildProcess;
import dev.bourse.platform.process.FreePorts;
import dev.bourse.platform.process.JavaCommand;
import dev.bourse.standalone.StandaloneApplication;
import io.aeron.archive.client.AeronArchive;
import io.aeron.cluster.client.AeronCluster;
import io.aeron.driver.MediaDriver;
import io.aeron.driver.ThreadingMode;
import io.aeron.exceptions.AeronException;
import io.vertx.core.json.JsonObject;
import java.io.BufferedReader;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs {@code ./bourse run} with its default settings except for the ports. Another process without a secret tries to
 * access each port and file.
 */
class OpenPortsIT {
    private static final String HOST = "127.0.0.1";
    /** The loopback interface in the notation of Linux: IPv4, IPv4 in IPv6, and IPv6. */
    private static final Set<String> LOOPBACK =
            Set.of("0100007F", "0000000000000000FFFF00000100007F", "00000000000000000000000001000000");

    private static final String LISTENING = "0A";
    private static final long TIMEOUT_NANOS = TimeUnit.MILLISECONDS.toNanos(300);

    @TempDir
    static Path folder;

    private static final int EXCHANGE_PORT = FreePorts.firstOf(NodePorts.OF_A_NODE);
    private static final int FIX_PORT = FreePorts.tcp();
    private static final int WEB_PORT = FreePorts.tcp();
    private static @Nullable Process process;

    @BeforeAll
    static void startEverything() throws IOException {
        List<String> command = JavaCommand.of(StandaloneApplication.class, JavaCommand.quick("-Xmx768m"));
        command.addAll(List.of(
                "--exchange.port=" + EXCHANGE_PORT,
                "--fix.port=" + FIX_PORT,
                "--web.port=" + WEB_PORT,
                "--participants.stocks=5"));
        for (String group : List.of("management", "gateway", "marketdata", "history", "reporting")) {
            command.add("--" + group + ".port=0");
        }
        Process started = ChildProcess.withoutLog(Command.prepare(Map.of(), command.toArray(String[]::new))
                .directory(folder.toFile())
                .redirectErrorStream(true));
        process = started;
        BufferedReader lines = started.inputReader();
        List<String> printed = new ArrayList<>();
        for (String line = lines.readLine(); ; line = lines.readLine()) {
            assertThat(line).as("the process has ended: %s", printed).isNotNull();
            printed.add(line);
            if (line.contains("up after ")) {
                Thread.ofVirtual().start(() -> lines.lines().forEach(later -> {}));
                return;
            }
        }
    }

    @AfterAll
    static void end() {
        StandaloneProcess.kill(process());
    }

    @Test
    @DisplayName("Every port listens on loopback")
    void listensOnLoopback() throws IOException {
        assertThat(listening("tcp")).hasSizeGreaterThanOrEqualTo(6);
        assertThat(listening("udp")).contains(EXCHANGE_PORT, EXCHANGE_PORT + 4);
    }

    @Test
    @DisplayName("The port of the cluster rejects clients and members")
    void theClusterRejectsStrangers() throws IOException {
        int clusterPort = clusterPort();
        ClientConfig client = new ClientConfig().setClusterName("bourse");
        client.getNetworkConfig().addAddress(HOST + ":" + clusterPort);
        client.getConnectionStrategyConfig().getConnectionRetryConfig().setClusterConnectTimeoutMillis(1);
        assertThatThrownBy(() -> HazelcastClient.newHazelcastClient(client).shutdown())
                .isInstanceOf(IllegalStateException.class);

        Config member = new Config().setClusterName("bourse").setProperty("hazelcast.max.join.seconds", "3");
        member.setProperty("hazelcast.wait.seconds.before.join", "0");
        member.getNetworkConfig().getInterfaces().setEnabled(true).addInterface(HOST);
        JoinConfig join = member.getNetworkConfig().getJoin();
        join.getAutoDetectionConfig().setEnabled(false);
        join.getTcpIpConfig().setEnabled(true).addMember(HOST + ":" + clusterPort);
        try {
            HazelcastInstance unauthorised = Hazelcast.newHazelcastInstance(member);
            assertThat(unauthorised.getCluster().getMembers()).hasSize(1);
            unauthorised.getLifecycleService().terminate();
        } catch (IllegalStateException refused) {
            assertThat(refused).hasMessageContaining("failed to start");
        }
    }

    @Test
    @DisplayName("Without a login, no HTTP port allows changes or shows accounts")
    void httpNeedsALogin() throws Exception {
        HttpClient http =
                HttpClient.newBuilder().connectTimeout(Duration.ofSeconds(20)).build();
        Map<String, Integer> answers = new HashMap<>();
        Set<Integer> ports = listening("tcp");
        assertThat(ports.remove(clusterPort())).isTrue();
        assertThat(ports.remove(FIX_PORT)).isTrue();
        for (int port : ports) {
            for (String call : List.of(
                    "POST /v1/admin/instruments",
                    "DELETE /v1/admin/instruments/ACME",
                    "POST /v1/order",
                    "DELETE /v1/order",
                    "GET /v1/account",
                    "GET /v1/orders",
                    "GET /v1/risk",
                    "POST /v1/deposits")) {
                String[] parts = call.split(" ");
                HttpRequest request = HttpRequest.newBuilder(URI.create("http://" + HOST + ":" + port + parts[1]))
                        .version(HttpClient.Version.HTTP_1_1)
                        .timeout(Duration.ofSeconds(20))
                        .header("content-type", "application/json")
                        .method(parts[0], HttpRequest.BodyPublishers.ofString("{\"symbol\":\"EVIL\"}"))
                        .build();
                answers.put(
                        call + " at " + port,
                        http.send(request, HttpResponse.BodyHandlers.discarding())
                                .statusCode());
            }
        }
        assertThat(answers).hasSizeGreaterThan(30);
        assertThat(answers.values()).allMatch(status -> status >= 400 && status < 500);
        assertThat(answers.values()).contains(401, 403);
    }

    @Test
    @DisplayName("No HTTP port serves a foreign host name or a foreign page")
    void httpRefusesForeignPages() throws IOException {
        Set<Integer> ports = listening("tcp");
        ports.removeAll(Set.of(clusterPort(), FIX_PORT));
        for (int port : ports) {
            try (Strangers page = new Strangers(port)) {
                assertThat(page.status("GET /health/live HTTP/1.1\r\nHost: evil.example\r\n\r\n"))
                        .as("port %d", port)
                        .isEqualTo(421);
                assertThat(page.status(Strangers.head("POST /", "Origin: https://evil.example")))
                        .as("port %d", port)
                        .isEqualTo(403);
            }
        }
    }

    @Test
    @DisplayName("While strangers at its address hold all connections that they can get, a user trades, queries and"
            + " withdraws")
    void strangersKeepNoUserOut() throws IOException {
        Set<Integer> ports = listening("tcp");
        ports.remove(clusterPort());
        List<Strangers> doors = ports.stream().map(Strangers::new).toList();
        try (HttpClient user =
                HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build()) {
            String book = "GET /v1/marketdata/orderBook/L2?symbol=AERO01";
            Eventually.equalSlowly(true, () -> call(user, "", book, "").body().contains("\"asks\":[{"));
            String token = new JsonObject(call(user, "", "POST /v1/demo", "").body()).getString("accessToken");
            // The first query starts a process, which can take longer than web waits if the machine is busy.
            String query = "{'sql':'SELECT 1'}";
            Eventually.equalSlowly(
                    200,
                    () -> call(user, token, "POST /v1/history/query", query).statusCode());
            Eventually.equalSlowly(
                    200, () -> call(user, token, "GET /v1/reports/trades", "").statusCode());

            doors.forEach(
                    door -> door.open(ConnectionGuard.Limits.SHARE + 100, Strangers.unfinished("POST /v1/session")));
            // The strangers have web's address too, and evict its idle connections to the groups. A call that takes one
            // in that moment fails. So each port accepts all of them first, and then web learns what was closed.
            ports.stream().filter(port -> port != FIX_PORT).forEach(OpenPortsIT::awaitAnAnswer);
            awaitAnAnswer(WEB_PORT);

            String buy = "{'symbol':'AERO01','side':'buy','orderType':'market','quantity':'1'}";
            assertThat(List.of(
                            call(user, token, book, ""),
                            call(user, token, "POST /v1/order", buy),
                            call(user, token, "DELETE /v1/orders/all", ""),
                            call(user, token, "GET /v1/reports/trades", ""),
                            call(user, token, "POST /v1/history/query", query),
                            call(user, token, "POST /v1/withdrawals", "{'asset':'USD','amount':'1','reference':'a'}")))
                    .allSatisfy(answer ->
                            assertThat(answer.statusCode()).as(answer.body()).isBetween(200, 201));
        } finally {
            doors.forEach(Strangers::close);
        }
    }

    private static void awaitAnAnswer(int port) {
        try (Strangers last = new Strangers(port)) {
            last.status(Strangers.head("GET /health/live"));
        }
    }

    /** Calls through web. The body has apostrophes for quotation marks. */
    private static HttpResponse<String> call(HttpClient client, String token, String call, String body) {
        String[] parts = call.split(" ");
        HttpRequest.Builder request = HttpRequest.newBuilder(URI.create("http://" + HOST + ":" + WEB_PORT + parts[1]))
                .header("Content-Type", "application/json")
                .method(parts[0], HttpRequest.BodyPublishers.ofString(body.replace('\'', '"')));
        if (!token.isEmpty()) {
            request.header("Authorization", "Bearer " + token);
        }
        return client.sendAsync(request.build(), HttpResponse.BodyHandlers.ofString())
                .join();
    }

    @Test
    @DisplayName("The exchange rejects sessions and recordings without a secret, and a reader can read outputs")
    void theExchangeNeedsASecret() {
        NodePorts ports = new NodePorts(List.of(HOST), EXCHANGE_PORT);
        try (MediaDriver driver = MediaDriver.launch(new MediaDriver.Context()
                .aeronDirectoryName(folder.resolve("stranger").toString())
                .threadingMode(ThreadingMode.SHARED)
                .dirDeleteOnShutdown(true))) {
            assertThatThrownBy(() -> AeronCluster.connect(new AeronCluster.Context()
                                    .aeronDirectoryName(driver.aeronDirectoryName())
                                    .messageTimeoutNs(TIMEOUT_NANOS)
                                    .ingressChannel("aeron:udp")
                                    .ingressEndpoints(ports.ingressEndpoints())
                                    .egressChannel("aeron:udp?endpoint=" + HOST + ":0"))
                            .close())
                    .isInstanceOf(AeronException.class);
            assertThatThrownBy(() -> AeronArchive.connect(new AeronArchive.Context()
                                    .aeronDirectoryName(driver.aeronDirectoryName())
                                    .messageTimeoutNs(TIMEOUT_NANOS)
                                    .controlRequestChannel("aeron:udp?endpoint=" + HOST + ":" + ports.archivePort(0))
                                    .controlResponseChannel("aeron:udp?endpoint=" + HOST + ":0"))
                            .close())
                    .isInstanceOf(AeronException.class);
        }

        Path secrets = Keyring.folderOf(folder.resolve("data/exchange/node-0"), 1);
        try (ExchangeConnection reader = ExchangeConnection.remote(
                        new ExchangeAddress(ports, secrets, HOST),
                        ProcessRole.READER,
                        "doors-" + ProcessHandle.current().pid(),
                        Duration.ofSeconds(5),
                        error -> {});
                OutputReader outputs = new OutputReader(reader.aeron(), reader.outputs(), 1, 20_000)) {
            while (outputs.next() == 1) {
                outputs.poll((number, buffer, offset, length) -> {});
            }
        }
    }

    @Test
    @DisplayName("Other users cannot read files of the exchange and the gateway, or shared memory")
    void otherUsersCannotReadFiles() throws IOException {
        Path memory = Path.of("/dev/shm", "bourse-" + System.getProperty("user.name"));
        for (Path root : List.of(folder.resolve("data/exchange"), folder.resolve(".bourse/gateway"), memory)) {
            assertThat(root).isDirectory();
            assertThat(filesBelow(root).stream().filter(file -> isOpen(root, file)))
                    .as(root.toString())
                    .isEmpty();
        }
    }

    /** Unlike {@link Files#walk}, it passes over what running processes delete meanwhile. */
    private static List<Path> filesBelow(Path parent) throws IOException {
        List<Path> files = new ArrayList<>();
        try (Stream<Path> entries = Files.list(parent)) {
            for (Path entry : entries.toList()) {
                if (Files.isDirectory(entry)) {
                    files.addAll(filesBelow(entry));
                } else if (Files.isRegularFile(entry)) {
                    files.add(entry);
                }
            }
        } catch (NoSuchFileException deleted) {
            return List.of();
        }
        return files;
    }

    /** Returns whether other users can access all folders from the root, and read the file. */
    private static boolean isOpen(Path root, Path file) {
        try {
            boolean open = Files.getPosixFilePermissions(file).contains(PosixFilePermission.OTHERS_READ);
            for (Path at = file.getParent(); open && at != null && at.startsWith(root); at = at.getParent()) {
                open = Files.getPosixFilePermissions(at).contains(PosixFilePermission.OTHERS_EXECUTE);
            }
            return open;
        } catch (IOException deleted) {
            return false;
        }
    }

    /**
     * Returns the cluster's port, the first free one from 5701. All other ports are chosen by the system and are far
     * above.
     */
    private static int clusterPort() throws IOException {
        return listening("tcp").stream()
                .filter(port -> port >= 5_701 && port < 5_801)
                .findFirst()
                .orElseThrow();
    }

    /** Returns the ports at which the process listens. All of them must be on the loopback interface. */
    private static Set<Integer> listening(String protocol) throws IOException {
        Set<String> own = new TreeSet<>();
        try (Stream<Path> open =
                Files.list(Path.of("/proc", String.valueOf(process().pid()), "fd"))) {
            open.map(OpenPortsIT::target).forEach(own::add);
        }
        Set<Integer> ports = new TreeSet<>();
        for (String table : List.of(protocol, protocol + "6")) {
            for (String line : Files.readAllLines(Path.of("/proc/net", table))) {
                String[] fields = line.strip().split("\\s+");
                if (fields.length > 9
                        && own.contains("socket:[" + fields[9] + "]")
                        && (protocol.equals("udp") || fields[3].equals(LISTENING))) {
                    String[] address = fields[1].split(":");
                    if (protocol.equals("udp") && address[0].matches("0+")) {
                        // Netty uses it to query name servers. A port of the exchange would be missing in the result,
                        // so the test would fail.
                        continue;
                    }
                    assertThat(LOOPBACK).as(line).contains(address[0]);
                    ports.add(Integer.parseInt(address[1], 16));
                }
            }
        }
        return ports;
    }

    private static String target(Path link) {
        try {
            return Files.readSymbolicLink(link).toString();
        } catch (IOException closed) {
            return "";
        }
    }

    private static Process process() {
        return Objects.requireNonNull(process);
    }
}
