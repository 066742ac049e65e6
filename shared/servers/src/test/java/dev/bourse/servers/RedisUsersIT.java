package dev.bourse.servers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.bourse.platform.process.FreePorts;
import dev.bourse.platform.redis.RedisAddress;
import dev.bourse.platform.redis.RedisDump;
import dev.bourse.platform.redis.RedisLink;
import dev.bourse.programs.Installer;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.junit5.VertxExtension;
import io.vertx.redis.client.Command;
import io.vertx.redis.client.Request;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** What a broken group can do in Redis. The tests of each group show that its user can do the group's work. */
@ExtendWith(VertxExtension.class)
class RedisUsersIT {
    private static final List<String> NO_GROUP = List.of(
            "HSET engines range program",
            "HSET engine:range:1 0 program",
            "EVAL return(redis.call('HSET','engines','range','program')) 0",
            "XADD audit:commands * entry forged",
            "FLUSHALL",
            "CONFIG SET appendonly no",
            "REPLICAOF 127.0.0.1 1",
            "ACL SETUSER own on");
    private static final List<String> GATEWAY_ONLY = List.of(
            "HSET configuration log.level debug",
            "SET configuration:version 7",
            "EVAL return(redis.call('HSET','configuration','log.level','debug')) 0",
            "DEL audit:commands",
            "PUBLISH survey:questions kill",
            "HSET exchange:instruments ACME false");

    private static EmbeddedRedis server;

    @BeforeAll
    static void start(@TempDir Path closed) {
        server = EmbeddedRedis.at(closed.resolve("my exchange/redis"), FreePorts.tcp())
                .start();
    }

    @AfterAll
    static void stop() {
        server.close();
    }

    @Test
    void theUserForBackupsCopiesEachByteOfWhatLastsAndChangesNothing(Vertx vertx, @TempDir Path folder)
            throws IOException {
        byte[] payload = {0, (byte) 0xff, '\r', '\n'};
        RedisLink admin = RedisLink.open(
                vertx, RedisAddress.parse(server.url()), Duration.ofMinutes(1), opened -> Future.succeededFuture());
        admin.connected(Duration.ofMinutes(1)).await();
        List<Request> reads = List.of(
                Request.cmd(Command.HGET, "engine:model:1", "0"),
                Request.cmd(Command.XRANGE, "configuration:history", "-", "+"),
                Request.cmd(Command.GET, "configuration:version"));
        admin.batch(List.of(
                        Request.cmd(Command.HSET).arg("engine:model:1").arg("0").arg(payload),
                        Request.cmd(Command.XADD, "configuration:history", "7-0", "change", "{}"),
                        Request.cmd(Command.SET, "configuration:version", "7"),
                        Request.cmd(Command.SET, "cache:state:1", "passing")))
                .await();
        String before = admin.batch(reads).await().toString();

        try (RedisDump reading = new RedisDump(RedisAddress.parse(server.url("backup")))) {
            reading.write(folder);
        }
        admin.send(Request.cmd(Command.FLUSHALL)).await();
        try (RedisDump writing = new RedisDump(RedisAddress.parse(server.url()))) {
            writing.load(folder);
            assertThat(writing.keys())
                    .contains("configuration", "engine:stamps", "scans")
                    .hasSize(RedisDump.check(folder) + 3);
        }

        assertThat(admin.batch(reads).await()).hasToString(before);
        assertThat(admin.batch(reads).await().getFirst().toBytes()).isEqualTo(payload);
        assertThat(admin.send(Request.cmd(Command.GET, "cache:state:1")).await())
                .isNull();
        assertDenied(vertx, "backup", NO_GROUP);
        assertDenied(vertx, "backup", GATEWAY_ONLY);
        admin.send(Request.cmd(Command.FLUSHALL)).await();
    }

    @Test
    void noGroupCanStoreAnEngineAndOnlyTheGatewayCanChangeTheConfiguration(Vertx vertx) {
        assertDenied(vertx, "gateway", NO_GROUP);
        for (String group : List.of("web", "state", "classification")) {
            assertDenied(vertx, group, NO_GROUP);
            assertDenied(vertx, group, GATEWAY_ONLY);
        }
    }

    @Test
    void onlyClassificationCanOfferEnginesForARefill(Vertx vertx) {
        for (String group : List.of("web", "state", "gateway", "backup")) {
            assertDenied(vertx, group, List.of("RPUSH engines:copies:1 program", "HSET scans cheap formula"));
        }
    }

    @Test
    void aPublicGroupCannotForgeTheCacheOrRunAScript(Vertx vertx) {
        assertDenied(
                vertx, "reporting", List.of("HSET state:ACME last 1", "PUBLISH signals false", "EVAL return(1) 0"));
    }

    @Test
    void aServerThatRootHasStartedHasAUserOfItsOwnAndNoCapability(Vertx vertx) throws IOException {
        assumeTrue(Installer.isRoot(), "this user is not root, and so has no capability to pass on");
        connected(vertx, server.url()).close().await();

        assertThat(Files.readAllLines(Path.of("/proc/" + server.pid() + "/status")))
                .contains("Uid:\t65533\t65533\t65533\t65533", "CapPrm:\t0000000000000000", "NoNewPrivs:\t1");
    }

    private static void assertDenied(Vertx vertx, String group, List<String> commands) {
        RedisLink link = connected(vertx, server.url(group));
        for (String line : commands) {
            List<String> words = List.of(line.split(" "));
            Request request = Request.cmd(Command.create(words.getFirst()));
            words.subList(1, words.size()).forEach(request::arg);

            assertThatThrownBy(() -> link.send(request).await(), "%s: %s", group, line)
                    .hasMessageFindingMatch("NOPERM|ACL failure|The user executing the script");
        }
        link.close().await();
    }

    private static RedisLink connected(Vertx vertx, String url) {
        RedisLink link = RedisLink.open(
                vertx, RedisAddress.parse(url), Duration.ofSeconds(30), opened -> Future.succeededFuture());
        await().until(link::isConnected);
        return link;
    }
}
