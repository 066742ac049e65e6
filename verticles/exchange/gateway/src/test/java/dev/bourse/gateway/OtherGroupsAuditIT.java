package dev.bourse.gateway;

import static dev.bourse.gateway.TestGateway.expect;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;
import static org.hamcrest.Matchers.equalTo;

import dev.bourse.platform.api.Api;
import dev.bourse.platform.config.SettingsReview;
import dev.bourse.platform.config.store.ConfigurationService;
import dev.bourse.platform.http.Origin;
import dev.bourse.platform.http.ReadLog;
import dev.bourse.platform.http.limit.Address;
import dev.bourse.platform.process.FreePorts;
import dev.bourse.platform.redis.CommandLog;
import dev.bourse.platform.redis.RedisAddress;
import dev.bourse.platform.redis.RedisLink;
import dev.bourse.platform.time.Clock;
import dev.bourse.servers.EmbeddedRedis;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import io.vertx.redis.client.Command;
import io.vertx.redis.client.Request;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What does not pass the gateway is in its audit log nevertheless. */
class OtherGroupsAuditIT {
    private static final Duration TIMEOUT = Duration.ofMinutes(1);
    private static final Address CLIENT = Address.parse("192.0.2.7");
    private static final String RATE = "participants.rate";

    @TempDir
    static Path folder;

    private static Vertx vertx;
    private static EmbeddedRedis redis;
    private static RedisLink link;
    private static TestGateway gateway;
    private static ReadLog log;
    private static String operator;

    /** The commands run before there is a gateway. */
    @BeforeAll
    static void start() throws Exception {
        vertx = Vertx.vertx();
        redis = EmbeddedRedis.at(folder.resolve("redis"), FreePorts.tcp()).start();
        link = RedisLink.open(vertx, RedisAddress.parse(redis.url()), TIMEOUT, opened -> Future.succeededFuture());
        link.connected(TIMEOUT).await();
        ConfigurationService configuration = new ConfigurationService(
                vertx,
                link,
                Clock.SYSTEM,
                Optional.of((before, after, changed) -> new SettingsReview(List.of(), changed, Set.of(), Map.of())));
        CommandLog.Author author = configuration.thisUser().await();
        configuration
                .change(Map.of(RATE, Optional.of("200")), author, OptionalLong.empty())
                .await();
        link.send(Request.cmd(Command.XADD, CommandLog.STREAM, "*", "entry", "{\"change\":\"logIn\"}"))
                .await();
        configuration
                .change(Map.of(RATE, Optional.empty()), author, OptionalLong.empty())
                .await();

        Map<String, String> settings = new HashMap<>(TestGateway.UNLIMITED);
        settings.putAll(Map.of("redis.url", redis.url("gateway"), "gateway.audit-reads", "1"));
        gateway = TestGateway.start(folder.resolve("gateway"), settings);
        operator = gateway.operator();
        log = ReadLog.at(vertx, () -> Origin.of("http://127.0.0.1:" + gateway.port()));
    }

    @AfterAll
    static void stop() throws Exception {
        gateway.close();
        vertx.close().await();
        redis.close();
    }

    @Test
    void changesByCommandsWaitForAGatewayAndCannotPassForOtherCalls() {
        await().until(
                        () -> Objects.requireNonNull(link.send(Request.cmd(Command.XLEN, CommandLog.STREAM))
                                        .await())
                                .toLong(),
                        equalTo(0L));

        List<JsonObject> changes = entries("call=changeConfiguration");
        assertThat(changes)
                .map(entry -> entry.getString("role") + " " + entry.getString("address") + " "
                        + entry.getJsonObject("oldValue") + " " + entry.getJsonObject("newValue"))
                .containsExactly(
                        "shell 127.0.0.1 {} {\"participants.rate\":\"200\"}",
                        "shell 127.0.0.1 {\"participants.rate\":\"200\"} {}");
        assertThat(changes.getFirst().getString("user")).matches(".+@.+");
        assertThat(entries("call=unreadableCommand")).hasSize(1);
    }

    @Test
    void aReadHasTheUserOfItsTokenAndNoOtherCallCanBeReported() {
        String ann = gateway.user(operator, "ann", "trader");
        JsonObject report = JsonObject.of("call", "taxReport", "parameters", new JsonObject(), "status", 200);

        record(ann, query("SELECT 1"));
        record(ann, report);
        record(ann, report);
        String halfOfAPair = "{\"call\":\"queryHistory\",\"parameters\":{\"sql\":\"\\ud800\\u00e9\\u0000\"}}";
        Map<String, String> headers = Map.of("Authorization", "Bearer " + ann, "Content-Type", "application/json");
        expect(200, gateway.call("POST", "/v1/audit/reads", headers, halfOfAPair));

        assertThatThrownBy(() -> record(ann, report.copy().put("call", "changeRole")))
                .hasMessageContaining("queryHistory");
        assertThatThrownBy(() -> record("forged", report)).hasMessageContaining("The access token is invalid");
        assertThatThrownBy(() -> ReadLog.at(vertx, Optional::empty)
                        .record(ann, CLIENT, new Api.ReportedRead(report))
                        .await())
                .hasMessageContaining("the gateway or its database is not responding");
        assertThat(entries("user=ann"))
                .filteredOn(entry -> entry.getString("address").equals(CLIENT.toString()))
                .map(entry -> entry.getString("call") + " " + entry.getJsonObject("parameters"))
                .containsExactly("queryHistory {\"sql\":\"SELECT 1\"}", "taxReport {}");
        assertThat(entries("user=ann&show=changes"))
                .map(entry -> entry.getString("call"))
                .containsOnly("logIn");
        assertThat(gateway.call("GET", "/v1/audit/check", operator, null).json().getBoolean("intact"))
                .isTrue();
    }

    @Test
    void aUserCanAddOnlyAShareOfBytesEachDay() {
        JsonObject credentials = JsonObject.of("user", "eve", "password", TestGateway.PASSWORD);
        expect(201, gateway.call("POST", "/v1/user", (String) null, credentials));
        String eve = gateway.logIn("eve", TestGateway.PASSWORD);
        JsonObject longest = query("x".repeat(15_000));

        assertThatThrownBy(() -> {
                    for (int query = 0; query < 20; query++) {
                        record(eve, longest);
                    }
                })
                .hasMessageContaining("gateway.audit-reads");

        assertThat(entries("user=eve&call=queryHistory")).hasSize(9);
        record(gateway.user(operator, "bob", "trader"), longest);
    }

    private static JsonObject query(String sql) {
        return JsonObject.of("call", "queryHistory", "parameters", JsonObject.of("sql", sql));
    }

    private static void record(String token, JsonObject read) {
        log.record("Bearer " + token, CLIENT, new Api.ReportedRead(read)).await();
    }

    private static List<JsonObject> entries(String filter) {
        return expect(200, gateway.call("GET", "/v1/audit?" + filter, operator, null))
                .json()
                .getJsonArray("entries")
                .stream()
                .map(JsonObject.class::cast)
                .toList();
    }
}
