package dev.bourse.platform.config.store;

import dev.bourse.platform.config.SettingsReview;
import dev.bourse.platform.redis.RedisLink;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertx.redis.client.Command;
import io.vertx.redis.client.Request;
import io.vertx.redis.client.Response;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;

/**
 * Reviews of a proposed configuration. The request goes to all running processes on a channel. Each process adds its
 * answer to a list in Redis.
 */
final class Reviews {
    static final String CHANNEL = "configuration:reviews";

    private static final long POLL_MILLIS = 10;
    /** A paused process must not prevent changes. It checks the configuration itself when it continues. */
    private static final int POLLS = 200;

    private static final int KEPT_SECONDS = 30;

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
        String id = UUID.randomUUID().toString();
        JsonObject request = new JsonObject()
                .put("id", id)
                .put("configuration", Map.copyOf(configuration))
                .put("changed", List.copyOf(changed));
        return redis.send(Request.cmd(Command.PUBLISH).arg(CHANNEL).arg(request.encode()))
                .compose(receivers ->
                        collect(id, Objects.requireNonNull(receivers).toInteger(), POLLS));
    }

    private Future<List<Answer>> collect(String id, int receivers, int polls) {
        return redis.send(Request.cmd(Command.LRANGE).arg(list(id)).arg(0).arg(-1))
                .compose(answer -> {
                    Response all = Objects.requireNonNull(answer);
                    if (all.size() < receivers && polls > 0) {
                        return vertx.timer(POLL_MILLIS).compose(later -> collect(id, receivers, polls - 1));
                    }
                    List<Answer> answers = new ArrayList<>();
                    all.forEach(text -> answers.add(answer(new JsonObject(text.toString()))));
                    return Future.succeededFuture(answers);
                });
    }

    static Map<String, String> configuration(JsonObject request) {
        return texts(request.getJsonObject("configuration"));
    }

    static Set<String> changed(JsonObject request) {
        return words(request.getJsonArray("changed"));
    }

    /** The commands that send the answer of a process. */
    static List<Request> answer(JsonObject request, String process, SettingsReview review) {
        JsonObject answer = new JsonObject()
                .put("process", process)
                .put("faults", review.faults())
                .put("known", List.copyOf(review.known()))
                .put("live", List.copyOf(review.live()))
                .put("overridden", review.overridden());
        String list = list(request.getString("id"));
        return List.of(
                Request.cmd(Command.RPUSH).arg(list).arg(answer.encode()),
                Request.cmd(Command.EXPIRE).arg(list).arg(KEPT_SECONDS));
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

    private static String list(String id) {
        return CHANNEL + ":" + id;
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
