package dev.bourse.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bourse.platform.cluster.Eventually;
import dev.bourse.platform.config.store.ProcessConfiguration;
import dev.bourse.platform.process.FreePorts;
import dev.bourse.platform.redis.RedisAddress;
import dev.bourse.platform.redis.RedisLink;
import dev.bourse.servers.EmbeddedRedis;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertx.junit5.VertxExtension;
import io.vertx.redis.client.Command;
import io.vertx.redis.client.Request;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** An operator changes the configuration of the running system by REST, with a real Redis server. */
@ExtendWith(VertxExtension.class)
class ConfigurationIT {
    private static final String CALLER_RATE = "gateway.caller-rate";

    @TempDir
    private Path folder;

    private String address = "";
    private String token = "";

    @Test
    void anOperatorChangesTheRunningSystem(Vertx vertx) throws IOException {
        try (EmbeddedRedis redis = EmbeddedRedis.at(folder.resolve("redis"), FreePorts.tcp())
                        .start();
                LiveMarket market = LiveMarket.start(folder, Map.of("redis.url", redis.url("gateway")))) {
            ProcessConfiguration configuration =
                    ProcessConfiguration.open(RedisAddress.parse(redis.url("web")), folder.resolve("copy.json"));
            configuration.start().join();
            market.follow(configuration);
            address = market.address();
            String password = Files.readString(folder.resolve("gateway/operator-password"))
                    .strip();
            token = call(
                            "POST",
                            "v1/session",
                            new JsonObject().put("user", "operator").put("password", password))
                    .getString("accessToken");

            copyOfTheMarketIs(vertx, 10, redis);
            // At first, no process has subscribed yet, and nobody can check the value.
            Eventually.equal(
                    true,
                    () -> change(CALLER_RATE, "none")
                            .getString("detail")
                            .startsWith("gateway.caller-rate: 'none' (configuration in Redis) is not allowed"));
            assertThat(change("data.rejects.file", "/etc/cron.d/x").getString("detail"))
                    .startsWith("data.rejects.file cannot be changed from afar");
            assertThat(call("GET", "v1/configuration"))
                    .isEqualTo(new JsonObject().put("version", 0).put("values", new JsonArray()));

            assertThat(change(CALLER_RATE, "1"))
                    .isEqualTo(new JsonObject().put("version", 1).put("notes", new JsonArray()));
            Eventually.equal(429, () -> call("GET", "v1/configuration/history").getInteger("status", 200));

            configuration.close().await();
        }
    }

    private static void copyOfTheMarketIs(Vertx vertx, int instruments, EmbeddedRedis redis) {
        RedisLink link = RedisLink.open(
                vertx, RedisAddress.parse(redis.url()), Duration.ofMinutes(1), opened -> Future.succeededFuture());
        Eventually.equal(true, link::isConnected);
        Eventually.equal(
                instruments,
                () -> link.send(Request.cmd(Command.HLEN).arg("exchange:instruments"))
                        .await()
                        .toInteger());
        link.close().await();
    }

    private JsonObject change(String key, String value) {
        return call(
                "POST",
                "v1/configuration",
                new JsonObject()
                        .put(
                                "values",
                                new JsonArray()
                                        .add(new JsonObject().put("key", key).put("value", value))));
    }

    private JsonObject call(String method, String path) {
        return call(method, path, new JsonObject());
    }

    private JsonObject call(String method, String path, JsonObject body) {
        HttpRequest.Builder request = HttpRequest.newBuilder(URI.create(address + path))
                .header("Content-Type", "application/json")
                .method(
                        method,
                        body.isEmpty()
                                ? HttpRequest.BodyPublishers.noBody()
                                : HttpRequest.BodyPublishers.ofString(body.encode()));
        if (!token.isEmpty()) {
            request.header("Authorization", "Bearer " + token);
        }
        try (HttpClient http = HttpClient.newHttpClient()) {
            return new JsonObject(http.send(request.build(), HttpResponse.BodyHandlers.ofString())
                    .body());
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        } catch (InterruptedException interrupted) {
            throw new IllegalStateException(interrupted);
        }
    }
}
