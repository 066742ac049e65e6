package dev.bourse.platform.redis;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import io.vertx.redis.client.Command;
import io.vertx.redis.client.Request;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.function.Consumer;

/**
 * A request to all running processes. It is published on a channel, and each subscriber appends its response to a list.
 *
 * @param lists the key prefix of the response lists. Its ACL decides which Redis users can respond
 */
public record Broadcast(String channel, String lists) {
    private static final long POLL_MILLIS = 10;
    /** Two seconds, because a paused process must not prevent changes. */
    private static final int POLLS = 200;

    private static final int KEPT_SECONDS = 30;

    /** @param missing the number of subscribers that did not respond in time */
    public record Responses(List<JsonObject> all, int missing) {}

    /** Collects the responses of all subscribers. */
    public Future<Responses> ask(Vertx vertx, RedisLink redis, JsonObject request) {
        String id = UUID.randomUUID().toString();
        return publish(redis, id, request).compose(receivers -> collect(vertx, redis, id, receivers, POLLS));
    }

    /** Waits longer for the large response of a single subscriber, and then frees it. Requires the default user. */
    public Future<Responses> askOne(Vertx vertx, RedisLink redis, JsonObject request) {
        String id = UUID.randomUUID().toString();
        return publish(redis, id, request)
                .compose(receivers -> collect(vertx, redis, id, Math.min(1, receivers), 10 * POLLS))
                .eventually(() -> redis.send(Request.cmd(Command.UNLINK, list(id))));
    }

    /** Opens a connection that receives the requests. */
    public RedisLink subscribe(Vertx vertx, RedisAddress address, Consumer<JsonObject> receiver) {
        return RedisLink.subscriber(
                vertx, address, Duration.ofSeconds(5), channel, message -> receiver.accept(message.toJsonObject()));
    }

    /** Sends a subscriber's response. */
    public Future<?> respond(RedisLink redis, JsonObject request, JsonObject response) {
        String list = list(request.getString("id"));
        return redis.batch(List.of(
                Request.cmd(Command.RPUSH, list, response.encode()), Request.cmd(Command.EXPIRE, list, KEPT_SECONDS)));
    }

    private Future<Integer> publish(RedisLink redis, String id, JsonObject request) {
        return redis.send(Request.cmd(
                        Command.PUBLISH, channel, request.copy().put("id", id).encode()))
                .map(receivers -> Objects.requireNonNull(receivers).toInteger());
    }

    private Future<Responses> collect(Vertx vertx, RedisLink redis, String id, int expected, int polls) {
        return redis.send(Request.cmd(Command.LRANGE, list(id), 0, -1)).compose(list -> {
            int missing = Math.max(0, expected - Objects.requireNonNull(list).size());
            return missing > 0 && polls > 0
                    ? vertx.timer(POLL_MILLIS).compose(later -> collect(vertx, redis, id, expected, polls - 1))
                    : Future.succeededFuture(new Responses(
                            list.stream()
                                    .map(item -> item.toBuffer().toJsonObject())
                                    .toList(),
                            missing));
        });
    }

    private String list(String id) {
        return lists + ":" + id;
    }
}
