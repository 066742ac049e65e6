package dev.bourse.cli;

import static io.vertx.redis.client.Command.FLUSHALL;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.bourse.platform.cluster.TestNode;
import dev.bourse.platform.config.Settings;
import dev.bourse.platform.redis.DurableHash;
import dev.bourse.platform.redis.RedisAddress;
import dev.bourse.platform.redis.RedisLink;
import dev.bourse.platform.redis.merge.StampedValues;
import dev.bourse.standalone.servers.ServersGroup;
import io.vertx.core.Future;
import io.vertx.redis.client.Request;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code ./bourse run} refills its Redis without an administrator. */
class AutomaticRefillIT {
    @Test
    void runRefillsRedisAtStartupAndAfterAFlush(@TempDir Path folder) throws IOException {
        // A local copy as release 0.4.0 wrote it.
        Path copy = Files.writeString(
                folder.resolve("copy.json"), "{\"version\":3,\"values\":{\"web.max-sockets\":\"777\"}}");
        Settings settings = Settings.of(Map.of(
                "redis.folder",
                folder.resolve("redis").toString(),
                "redis.copy",
                copy.toString(),
                "classification.payload-folder",
                folder.resolve("engines").toString(),
                "database.url",
                "postgresql://localhost/unused"));
        ServersGroup servers = new ServersGroup();
        try (TestNode node = TestNode.alone()) {
            servers.prepare(settings);
            Duration timeout = Duration.ofMinutes(1);
            RedisLink redis = RedisLink.open(
                    node.node().vertx(),
                    RedisAddress.from(settings).orElseThrow(),
                    timeout,
                    opened -> Future.succeededFuture());
            redis.connected(timeout).await();
            StampedValues refilled = DurableHash.CONFIGURATION.read(redis::send).await();
            assertThat(refilled.values()).isEqualTo(Map.of("web.max-sockets", "777"));

            servers.deploy(node.node(), settings).await();
            redis.send(Request.cmd(FLUSHALL)).await();

            await().until(() ->
                    DurableHash.CONFIGURATION.read(redis::send).await().equals(refilled));
        } finally {
            servers.release();
        }
    }
}
