package dev.bourse.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;
import static org.hamcrest.Matchers.equalTo;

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
import dev.bourse.platform.http.ConnectionGuard;
import dev.bourse.platform.http.Strangers;
import dev.bourse.platform.time.Polling;
import io.aeron.archive.client.AeronArchive;
import io.aeron.cluster.client.AeronCluster;
import io.aeron.driver.MediaDriver;
import io.aeron.driver.ThreadingMode;
import io.aeron.exceptions.AeronException;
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
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** A process of {@code ./bourse run} in a folder, whose ports and files a stranger without a secret tries to access. */
record OpenPorts(Process process, Path folder, int exchangePort, int fixPort, int webPort) {
    private static final String HOST = "127.0.0.1";
    /** The loopback interface in the notation of Linux: IPv4, IPv4 in IPv6, and IPv6. */
    private static final Set<String> LOOPBACK =
            Set.of("0100007F", "0000000000000000FFFF00000100007F", "00000000000000000000000001000000");

    private static final String LISTENING = "0A";
    private static final long TIMEOUT_NANOS = TimeUnit.MILLISECONDS.toNanos(300);

    /** Every port listens on loopback. */
    void assertOnLoopback() throws IOException {
        assertThat(listening("tcp")).hasSizeGreaterThanOrEqualTo(6);
        assertThat(listening("udp")).contains(exchangePort, exchangePort + 4);
    }

    /** The port of the cluster rejects clients and members. */
    void assertTheClusterRejectsStrangers() throws IOException {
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

    /** Without a login, no HTTP port allows changes or shows accounts. */
    void assertHttpNeedsALogin() throws Exception {
        HttpClient http =
                HttpClient.newBuilder().connectTimeout(Duration.ofSeconds(20)).build();
        Map<String, Integer> answers = new HashMap<>();
        Set<Integer> ports = listening("tcp");
        assertThat(ports.remove(clusterPort())).isTrue();
        assertThat(ports.remove(fixPort)).isTrue();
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

    /** No HTTP port serves a foreign host name or a foreign page. */
    void assertHttpRefusesForeignPages() throws IOException {
        Set<Integer> ports = listening("tcp");
        ports.removeAll(Set.of(clusterPort(), fixPort));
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

    /** While strangers at its address hold all connections that they can get, a user trades, queries and withdraws. */
    void assertStrangersKeepNoUserOut(MarketApi user) throws IOException {
        Set<Integer> ports = listening("tcp");
        ports.remove(clusterPort());
        List<Strangers> strangersByPort = ports.stream().map(Strangers::new).toList();
        try {
            // The first query starts a process, which can take longer than web waits if the machine is busy.
            String query = "{'sql':'SELECT 1'}";
            await().pollInterval(Polling.SLOW)
                    .until(() -> user.send("POST", "history/query", query).statusCode(), equalTo(200));
            await().pollInterval(Polling.SLOW)
                    .until(() -> user.send("GET", "reports/trades", "").statusCode(), equalTo(200));

            strangersByPort.forEach(strangers ->
                    strangers.open(ConnectionGuard.Limits.SHARE + 100, Strangers.unfinished("POST /v1/session")));
            // The strangers have web's address too, and evict its idle connections to the groups. A call that takes one
            // in that moment fails. So each port accepts all of them first, and then web learns what was closed.
            ports.stream().filter(port -> port != fixPort).forEach(OpenPorts::awaitAnAnswer);
            awaitAnAnswer(webPort);

            String buy = "{'symbol':'AERO01','side':'buy','orderType':'market','quantity':'1'}";
            assertThat(List.of(
                            user.send("GET", "marketdata/orderBook/L2?symbol=AERO01", ""),
                            user.send("POST", "order", buy),
                            user.send("DELETE", "orders/all", ""),
                            user.send("GET", "reports/trades", ""),
                            user.send("POST", "history/query", query),
                            user.send("POST", "withdrawals", "{'asset':'USD','amount':'1','reference':'a'}")))
                    .allSatisfy(answer ->
                            assertThat(answer.statusCode()).as(answer.body()).isBetween(200, 201));
        } finally {
            strangersByPort.forEach(Strangers::close);
        }
    }

    private static void awaitAnAnswer(int port) {
        try (Strangers last = new Strangers(port)) {
            last.status(Strangers.head("GET /health/live"));
        }
    }

    /** The exchange rejects sessions and recordings without a secret, and a reader can read outputs. */
    void assertTheExchangeNeedsASecret() {
        NodePorts ports = new NodePorts(List.of(HOST), exchangePort);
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
                        "open-ports-" + ProcessHandle.current().pid(),
                        Duration.ofSeconds(5),
                        error -> {});
                OutputReader outputs = new OutputReader(reader.aeron(), reader.outputs(), 1, 20_000)) {
            while (outputs.next() == 1) {
                outputs.poll((number, buffer, offset, length) -> {});
            }
        }
    }

    /** Other users cannot read files of the exchange and the gateway, or shared memory. */
    void assertOtherUsersCannotReadFiles() throws IOException {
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
    private int clusterPort() throws IOException {
        return listening("tcp").stream()
                .filter(port -> port >= 5_701 && port < 5_801)
                .findFirst()
                .orElseThrow();
    }

    /** Returns the ports at which the process listens. All of them must be on the loopback interface. */
    private Set<Integer> listening(String protocol) throws IOException {
        Set<String> own = new TreeSet<>();
        try (Stream<Path> open = Files.list(Path.of("/proc", String.valueOf(process.pid()), "fd"))) {
            open.map(OpenPorts::target).forEach(own::add);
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
}
