package dev.bourse.web.observe;

import dev.bourse.platform.api.Api;
import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Merges the engines of all classification owners. Classes come from each partition, and statuses from each process.
 */
final class EngineSurvey {
    /** An engine that runs in several processes has the worst of their statuses. */
    private static final List<String> BEST_TO_WORST =
            List.of("loading", "running", "warming-up", "failing", "suspended");

    private EngineSurvey() {}

    /** @param ask sends an operation to a partition's owner */
    static Future<List<Api.AnalysisEngine>> run(int partitions, BiFunction<Integer, String, Future<JsonObject>> ask) {
        return Future.all(IntStream.range(0, partitions)
                        .mapToObj(partition -> ask.apply(partition, "members"))
                        .toList())
                .compose(members -> {
                    Map<String, Integer> partitionByNode = new TreeMap<>();
                    for (int partition = 0; partition < partitions; partition++) {
                        partitionByNode.put(
                                members.<JsonObject>resultAt(partition).getString("node"), partition);
                    }
                    return Future.all(partitionByNode.values().stream()
                                    .map(partition -> ask.apply(partition, "statuses"))
                                    .toList())
                            .map(statuses -> byEngine(statuses.list()))
                            .map(statuses -> byEngine(members.list()).entrySet().stream()
                                    .map(engine -> merge(
                                            engine.getValue(),
                                            statuses.getOrDefault(engine.getKey(), List.of()),
                                            partitions))
                                    .toList());
                });
    }

    private static Map<String, List<Api.AnalysisEngine>> byEngine(List<JsonObject> replies) {
        return replies.stream()
                .flatMap(reply -> reply.getJsonArray("engines").stream())
                .map(engine -> new Api.AnalysisEngine((JsonObject) engine))
                .collect(Collectors.groupingBy(Api.AnalysisEngine::engine, TreeMap::new, Collectors.toList()));
    }

    private static Api.AnalysisEngine merge(
            List<Api.AnalysisEngine> parts, List<Api.AnalysisEngine> statuses, int partitions) {
        Api.AnalysisEngine merged = parts.getFirst();
        for (Api.EngineClass each : merged.classes()) {
            each.symbols(parts.stream()
                    .flatMap(part -> part.classes().stream())
                    .filter(other -> other.class_().equals(each.class_()))
                    .flatMap(other -> other.symbols().stream())
                    .sorted()
                    .toList());
        }
        List<Api.AnalysisEngine> current = statuses.stream()
                .filter(status -> status.version().equals(merged.version()))
                .toList();
        String worst = current.stream()
                .map(Api.AnalysisEngine::status)
                .max(Comparator.comparingInt(BEST_TO_WORST::indexOf))
                .orElse("loading");
        // Partitions start to use an engine a moment after it is loaded, and it sees none of their ticks until then.
        boolean everywhere = parts.size() == partitions
                && parts.stream().noneMatch(part -> "loading".equals(part.json().getString("status")));
        return merged.status(worst.equals("running") && !everywhere ? "loading" : worst)
                .publishFormula(parts.stream().allMatch(part -> part.json().getBoolean("publishFormula", false)))
                .details(current.stream()
                        .flatMap(status -> status.details().stream())
                        .distinct()
                        .toList());
    }
}
