package dev.bourse.web.observe;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bourse.platform.api.Api;
import io.vertx.core.Future;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class EngineSurveyTest {
    @ParameterizedTest
    @CsvSource({"running, running", "loading, loading", "absent, loading"})
    void aLoadedEngineIsRunningOnlyOnceEveryPartitionUsesIt(String secondPartition, String expected) {
        Future<List<Api.AnalysisEngine>> engines = EngineSurvey.run(
                2,
                (partition, operation) ->
                        reply(partition == 1 && operation.equals("members") ? secondPartition : "running"));

        assertThat(engines.result()).map(Api.AnalysisEngine::status).containsExactly(expected);
    }

    private static Future<JsonObject> reply(String status) {
        Api.AnalysisEngine engine = new Api.AnalysisEngine()
                .engine("gap")
                .version("1")
                .classes(List.of())
                .details(List.of())
                .status(status);
        return Future.succeededFuture(JsonObject.of(
                "node", "a", "engines", status.equals("absent") ? JsonArray.of() : JsonArray.of(engine.json())));
    }
}
