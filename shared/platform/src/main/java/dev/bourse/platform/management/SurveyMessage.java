package dev.bourse.platform.management;

import dev.bourse.platform.redis.RedisAddress;
import dev.bourse.platform.redis.RedisLink;
import dev.bourse.platform.survey.SurveyQuery;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import io.vertx.redis.client.Command;
import io.vertx.redis.client.Request;
import java.time.Duration;
import java.util.Arrays;
import java.util.Objects;
import java.util.function.Consumer;

/**
 * A query or an answer on a channel of Redis. Redis carries them because it is the only server that all processes
 * share.
 *
 * @param client the client that has asked
 * @param number the client's number of the query
 * @param type the simple name of the query's record
 */
record SurveyMessage(String client, long number, String type, JsonObject body) {
    static final String QUERIES = "survey:questions";
    static final String ANSWERS = "survey:answers:";
    static final Duration REDIS_TIMEOUT = Duration.ofSeconds(5);

    /** Subscribes to a channel, also after each new connection. */
    static RedisLink subscribe(Vertx vertx, RedisAddress address, String channel, Consumer<SurveyMessage> receiver) {
        return RedisLink.subscriber(
                vertx, address, REDIS_TIMEOUT, channel, message -> receiver.accept(of(message.toJsonObject())));
    }

    static SurveyMessage of(JsonObject json) {
        return new SurveyMessage(
                json.getString("client"), json.getLong("number"), json.getString("type"), json.getJsonObject("body"));
    }

    JsonObject json() {
        return JsonObject.of("client", client, "number", number, "type", type, "body", body);
    }

    SurveyQuery query() {
        return Arrays.stream(SurveyQuery.class.getPermittedSubclasses())
                .filter(known -> known.getSimpleName().equals(type))
                .map(known -> (SurveyQuery) body.mapTo(known))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("the query " + type + " is not known"));
    }

    SurveyMessage answer(Record answer) {
        return new SurveyMessage(client, number, type, JsonObject.mapFrom(answer));
    }

    /** Returns the number of receivers. */
    Future<Integer> publish(RedisLink redis, String channel) {
        return redis.send(Request.cmd(Command.PUBLISH).arg(channel).arg(json().toBuffer()))
                .map(receivers -> Objects.requireNonNull(receivers).toInteger());
    }
}
