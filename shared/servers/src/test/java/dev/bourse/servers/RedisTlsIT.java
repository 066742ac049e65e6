package dev.bourse.servers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.bourse.platform.config.Settings;
import dev.bourse.platform.http.TestCertificates;
import dev.bourse.platform.process.FreePorts;
import dev.bourse.platform.redis.RedisAddress;
import dev.bourse.platform.redis.RedisDump;
import dev.bourse.platform.redis.RedisLink;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.junit5.VertxExtension;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** Real servers that accept only TLS. The impostor's certificate is trusted, but is for another host. */
@ExtendWith(VertxExtension.class)
class RedisTlsIT {
    private static final List<ServerProcess> SERVERS = new ArrayList<>();

    @TempDir
    static Path folder;

    private static String master;
    private static String impostor;
    private static String sentinel;

    @BeforeAll
    static void start() throws Exception {
        TestCertificates.create(folder, "localhost");
        TestCertificates.create(folder, "other");
        Files.writeString(
                folder.resolve("ca.crt"),
                Files.readString(folder.resolve("localhost.crt")) + Files.readString(folder.resolve("other.crt")));
        master = serve("localhost", "");
        impostor = serve("other", "");
        sentinel = serve(
                "localhost",
                "sentinel monitor good %s 1\nsentinel monitor bad %s 1"
                        .formatted(master, impostor)
                        .replace(':', ' '));
    }

    @AfterAll
    static void stop() {
        SERVERS.forEach(ServerProcess::kill);
    }

    @Test
    void aPrivateAuthorityWorksDirectlyAndThroughSentinel() {
        for (String url : List.of("rediss://" + master, "sentinels://" + sentinel + "/good")) {
            try (RedisDump dump = new RedisDump(RedisAddress.from(trusting(url)).orElseThrow())) {
                assertThat(dump.keys()).isEmpty();
            }
        }
    }

    @Test
    void anUntrustedCertificateIsRejected(Vertx vertx) {
        assertRejected(vertx, RedisAddress.parse("rediss://" + master), "certification path");
    }

    @Test
    void aCertificateForAnotherHostIsRejected(Vertx vertx) {
        for (String url : List.of("rediss://" + impostor, "sentinels://" + sentinel + "/bad")) {
            assertRejected(vertx, RedisAddress.from(trusting(url)).orElseThrow(), "No subject alternative names");
        }
    }

    @Test
    void anAuthorityRequiresATlsUrl() {
        Settings settings = trusting("redis://" + master);
        RedisAddress.from(settings);
        assertThat(settings.faults()).singleElement().asString().contains("redis.tls-ca", "rediss://");
    }

    private static void assertRejected(Vertx vertx, RedisAddress address, String reason) {
        RedisLink link = RedisLink.open(vertx, address, Duration.ofMinutes(1), opened -> Future.succeededFuture());
        await().untilAsserted(() ->
                assertThatThrownBy(() -> link.connected(Duration.ZERO).await()).hasMessageContaining(reason));
        link.close().await();
    }

    private static Settings trusting(String url) {
        return Settings.of(Map.of("redis.url", url, "redis.tls-ca", folder + "/ca.crt"));
    }

    private static String serve(String name, String monitors) throws IOException {
        int port = FreePorts.tcp();
        Path file = Files.writeString(
                folder.resolve(port + ".conf"),
                String.join(
                        "\n",
                        "port 0",
                        "bind 127.0.0.1",
                        "tls-port " + port,
                        "tls-cert-file " + name + ".crt",
                        "tls-key-file " + name + ".key",
                        "tls-ca-cert-file ca.crt",
                        "tls-auth-clients no",
                        "tls-replication yes",
                        monitors));
        ProcessBuilder command =
                new ProcessBuilder(ServerPrograms.redis().toString(), file.toString()).directory(folder.toFile());
        if (!monitors.isEmpty()) {
            command.command().add("--sentinel");
        }
        SERVERS.add(ServerProcess.start("Redis", command, "", folder.resolve(port + ".log")));
        return "127.0.0.1:" + port;
    }
}
