package dev.bourse.gateway.backoffice.restore;

import dev.bourse.exchange.protocol.Store;
import dev.bourse.exchange.state.Timelines;
import dev.bourse.gateway.port.CheckedStore;
import dev.bourse.market.snapshot.DataVersion;
import dev.bourse.platform.redis.DurableHash;
import dev.bourse.platform.redis.RedisAddress;
import dev.bourse.platform.redis.RedisLink;
import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;
import io.vertx.redis.client.Command;
import io.vertx.redis.client.Request;
import java.time.Duration;
import java.util.Objects;
import java.util.random.RandomGenerator;

/** Redis, which has the configuration and the engines. Its progress is the version of the configuration. */
public final class RedisStore implements CheckedStore {
    private static final String KEY = "configuration:identity";
    private static final Duration CONNECTING = Duration.ofSeconds(2);
    /** Gives a new Redis the identity in the argument. */
    private static final String READ = """
        redis.call('SET', KEYS[1], ARGV[1], 'NX')
        return {redis.call('GET', KEYS[1]), redis.call('GET', KEYS[2]) or '0'}
        """;

    private final RedisLink redis;
    private final RedisAddress address;
    private final RandomGenerator random;

    public RedisStore(RedisLink redis, RedisAddress address, RandomGenerator random) {
        this.redis = redis;
        this.address = address;
        this.random = random;
    }

    @Override
    public Store kind() {
        return Store.CONFIGURATION;
    }

    @Override
    public String name() {
        return "the Redis server at " + address;
    }

    @Override
    public String unit() {
        return "configuration version";
    }

    @Override
    public Future<State> read() {
        String fresh = text(random.nextLong(1, 1L << 53), Timelines.NONE, 0);
        return redis.connected(CONNECTING)
                .compose(connected ->
                        redis.send(Request.cmd(Command.EVAL, READ, 2, KEY, "configuration:version", fresh)))
                .map(answer -> {
                    JsonObject json =
                            new JsonObject(Objects.requireNonNull(answer).get(0).toString());
                    DataVersion.requireDecodable("the key " + KEY + " in Redis", json.getLong("version"));
                    return new State(
                            json.getLong("id"),
                            answer.get(1).toLong(),
                            Timelines.parse(json.getString("timelines")),
                            json.getLong("output"));
                });
    }

    @Override
    public Future<?> save(State found, Timelines timelines, long output) {
        return redis.send(Request.cmd(Command.SET, KEY, text(found.id(), timelines, output), "XX"));
    }

    @Override
    public Future<?> inherit(long id) {
        return redis.send(Request.cmd(Command.GET, DurableHash.REFILLED))
                .compose(refilled -> refilled == null
                        ? Future.succeededFuture()
                        : redis.send(Request.cmd(Command.SET, KEY, text(id, Timelines.NONE, 0), "XX")));
    }

    private static String text(long id, Timelines timelines, long output) {
        // Every release can read this format, so its version stays the first one until the format changes.
        return JsonObject.of("version", DataVersion.FIRST, "id", id, "timelines", timelines.text(), "output", output)
                .encode();
    }
}
