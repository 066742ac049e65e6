package dev.bourse.gateway;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.hamcrest.Matchers.equalTo;

import dev.bourse.platform.bus.Stage;
import dev.bourse.platform.management.SurveyResponder;
import dev.bourse.platform.process.FreePorts;
import dev.bourse.platform.redis.RedisAddress;
import dev.bourse.platform.survey.ProcessReport;
import dev.bourse.platform.telemetry.PrometheusTelemetry;
import dev.bourse.servers.EmbeddedRedis;
import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The gateway asks other processes through a real Redis server. */
class SystemIT {
    @TempDir
    private Path folder;

    private final List<String> killed = new CopyOnWriteArrayList<>();
    private TestGateway gateway;
    private EmbeddedRedis redis;
    private String operator;

    @BeforeEach
    void start() throws Exception {
        redis = EmbeddedRedis.at(folder.resolve("redis"), FreePorts.tcp()).start();
        gateway = TestGateway.start(folder.resolve("gateway"), settings(redis));
        operator = gateway.operator();
    }

    @AfterEach
    void stop() throws Exception {
        gateway.close();
        redis.close();
    }

    @Test
    void anOperatorKillsOnlyAProcessThatAllowsItAndSeesWhatWasLost() {
        SurveyResponder victim = node("one", true, 0);
        node("two", false, 0);

        await().until(() -> kill("two").code(), equalTo("not-killable"));
        await().until(() -> kill("one").status(), equalTo(200));
        await().until(() -> killed.stream().distinct().toList(), equalTo(List.of("one")));
        assertThat(kill("one").code()).isEqualTo("conflict");

        victim.close();
        node("one", true, 3);

        await().until(() -> outcome().getString("state"), equalTo("lost"));
        assertThat(outcome().getJsonArray("increases").getJsonObject(0).getMap())
                .containsEntry("process", "one")
                .containsEntry("count", 3);
    }

    private static Map<String, String> settings(EmbeddedRedis redis) {
        Map<String, String> settings = new HashMap<>(TestGateway.UNLIMITED);
        settings.put("redis.url", redis.url("gateway"));
        return settings;
    }

    private SurveyResponder node(String name, boolean killable, int lost) {
        PrometheusTelemetry telemetry = new PrometheusTelemetry();
        telemetry.flow().lost(Stage.TICKS, lost);
        long started = gateway.nowNanos.addAndGet(1_000) / 1_000;
        ProcessReport.Self self =
                new ProcessReport.Self(name, name + started, List.of("state"), "1", 1, started, killable);
        SurveyResponder responder = new SurveyResponder(
                gateway.caller,
                self,
                telemetry,
                () -> Future.succeededFuture(Optional.empty()),
                () -> killed.add(name));
        responder.start(Optional.of(RedisAddress.parse(redis.url("web"))));
        return responder;
    }

    private TestGateway.Answer kill(String process) {
        return gateway.call("POST", "/v1/system/kills", operator, JsonObject.of("process", process));
    }

    private JsonObject outcome() {
        return gateway.call("GET", "/v1/system/kills", operator, null)
                .json()
                .getJsonArray("kills")
                .getJsonObject(0)
                .getJsonObject("outcome");
    }
}
