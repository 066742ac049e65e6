package dev.bourse.platform.config.store;

import dev.bourse.platform.config.SettingsReview;
import dev.bourse.platform.redis.Broadcast;
import dev.bourse.platform.redis.RedisLink;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Reviews of a proposed configuration. The request goes to all running processes on a channel. Each process adds its
 * answer to a list in Redis.
 */
final class Reviews {
    static final String CHANNEL = "configuration:reviews";

    private static final Broadcast REVIEWS = new Broadcast(CHANNEL, CHANNEL);

    /** The answer of a process. */
    record Answer(String process, SettingsReview review) {}

    private final Vertx vertx;
    private final RedisLink redis;

    Reviews(Vertx vertx, RedisLink redis) {
        this.vertx = vertx;
        this.redis = redis;
    }

    /** The answers of the running processes, without those that take longer than two seconds. */
    Future<List<Answer>> request(Map<String, String> configuration, Set<String> changed) {

        JsonObject request =
                new JsonObject().put("configuration", Map.copyOf(configuration)).put("changed", List.copyOf(changed));
        return REVIEWS.ask(vertx, redis, request)
                .map(responses -> responses.all().stream().map(Reviews::answer).toList());
    }

    static Map<String, String> configuration(JsonObject request) {
        return texts(request.getJsonObject("configuration"));
    }

    static Set<String> changed(JsonObject request) {
        return words(request.getJsonArray("changed"));
    }

    /** Sends the review of a process. */
    static Future<?> respond(RedisLink redis, JsonObject request, String process, SettingsReview review) {
        JsonObject answer = new JsonObject()
                .put("process", process)
                .put("faults", review.faults())
                .put("known", List.copyOf(review.known()))
                .put("live", List.copyOf(review.live()))
                .put("overridden", review.overridden());
        return REVIEWS.respond(redis, request, answer);
    }

    private static Answer answer(JsonObject answer) {
        return new Answer(
                answer.getString("process"),
                new SettingsReview(
                        answer.getJsonArray("faults").stream()
                                .map(String::valueOf)
                                .toList(),
                        words(answer.getJsonArray("known")),
                        words(answer.getJsonArray("live")),
                        texts(answer.getJsonObject("overridden"))));
    }

    private static Set<String> words(JsonArray array) {
        Set<String> words = new HashSet<>();
        array.forEach(word -> words.add(String.valueOf(word)));
        return words;
    }

    private static Map<String, String> texts(JsonObject object) {
        Map<String, String> texts = new LinkedHashMap<>();
        object.forEach(entry -> texts.put(entry.getKey(), String.valueOf(entry.getValue())));
        return texts;
    }
}
