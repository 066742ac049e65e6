package dev.bourse.platform.redis;

import dev.bourse.platform.redis.merge.StampedValues;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import io.vertx.redis.client.Command;
import io.vertx.redis.client.Request;
import io.vertx.redis.client.Response;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The hashes that processes keep a {@link LocalCopy} of, because nothing else could rebuild them. The stamp of a key is
 * the field of the same name with an at sign in front, stored where release 0.4.0 ignores it.
 */
public enum DurableHash {
    CONFIGURATION("configuration", "configuration", "configuration:reviews", CommandLog.Change.CONFIGURATION),
    ENGINES("engines", "engine:stamps", "engines:copies", CommandLog.Change.PUT_ENGINE),
    /** Scans that were deployed through the API. Classification writes them, so no content may break a reader. */
    SCANS("scans", "scans", "engines:copies", CommandLog.Change.PUT_ENGINE);

    /** Defines a Lua function that stamps a change. The sign is -1 for a removal. A key's stamps always grow. */
    public static final String STAMP = """
        local function stamp(hash, key, now, sign)
          local last = math.abs(tonumber(redis.call('HGET', hash, '@' .. key) or '0') or 0)
          redis.call('HSET', hash, '@' .. key, string.format('%d', sign * math.max(tonumber(now), last + 1)))
        end
        """;

    /** The key that tells gateways that a new Redis has been refilled, and so replaces the lost one. */
    public static final String REFILLED = "configuration:refilled";

    private static final String VERSION = "configuration:version";
    private static final String RESTORED = "@@restored";
    private static final String UNSTAMPED = "@@unstamped";
    /** The last version written with stamps. */
    private static final String STAMPED = "@@version";

    private final String key;
    private final String stampsKey;
    private final String responses;
    private final CommandLog.Change change;

    DurableHash(String key, String stampsKey, String responses, CommandLog.Change change) {
        this.key = key;
        this.stampsKey = stampsKey;
        this.responses = responses;
        this.change = change;
    }

    /** The content of Redis before and after a refill. */
    public record Refill(StampedValues before, StampedValues after) {}

    /** The request for the running processes' copies. */
    public Broadcast copies() {
        return new Broadcast("configuration:copies:" + key, responses);
    }

    /** Reads a consistent state. It uses no script, because a user who may run scripts can block Redis. */
    public Future<StampedValues> read(Function<Request, Future<@Nullable Response>> sender) {
        Future<JsonObject> before = readOnce(sender);
        Future<JsonObject> after = readOnce(sender);
        return Future.all(before, after)
                .compose(both -> before.result().equals(after.result())
                        ? Future.succeededFuture(decode(after.result()))
                        : read(sender));
    }

    private Future<JsonObject> readOnce(Function<Request, Future<@Nullable Response>> sender) {
        Future<Long> version = this == CONFIGURATION
                ? sender.apply(Request.cmd(Command.GET, VERSION)).map(number -> number == null ? 0 : number.toLong())
                : Future.succeededFuture(0L);
        List<Future<JsonObject>> hashes = Stream.of(key, stampsKey)
                .distinct()
                .map(name -> sender.apply(Request.cmd(Command.HGETALL, name)).map(DurableHash::fields))
                .toList();
        return Future.all(version, Future.all(hashes))
                .map(all -> JsonObject.of(
                        "version",
                        version.result(),
                        "values",
                        hashes.getFirst()
                                .result()
                                .copy()
                                .mergeIn(hashes.getLast().result())));
    }

    private static JsonObject fields(@Nullable Response hash) {
        JsonObject fields = new JsonObject();
        if (hash != null && hash.size() > 0) {
            hash.getKeys().forEach(field -> fields.put(field, hash.get(field).toString()));
        }
        return fields;
    }

    /** The reason to reject changes, if a running process has data that Redis has lost. */
    public Future<Optional<String>> changeBlocker(Vertx vertx, RedisLink redis) {
        // Redis is read last, so that no copy can be ahead because of a concurrent change.
        return copies().ask(vertx, redis, new JsonObject())
                .compose(copies -> read(redis::send)
                        .map(stored -> copies.all().stream().map(this::decode).allMatch(stored::covers)
                                ? Optional.empty()
                                : Optional.of("Redis is empty or outdated, so the " + key
                                        + " cannot be changed. Run './bourse config refill' first")));
    }

    /** Merges copies into Redis atomically. Nothing else may use the connection meanwhile. */
    public Future<Refill> refill(RedisLink redis, List<StampedValues> copies) {
        return redis.send(Request.cmd(Command.WATCH, key, stampsKey))
                .compose(watching -> read(redis::send))
                .map(before -> new Refill(before, before.refilledFrom(copies)))
                .compose(refill -> (refill.before.equals(refill.after)
                                ? Future.succeededFuture(List.<Request>of())
                                : CommandLog.Author.of(redis).map(author -> writes(refill, author)))
                        .compose(writes -> commit(redis, writes, refill.after.version()))
                        .compose(done -> done ? Future.succeededFuture(refill) : refill(redis, copies)));
    }

    private List<Request> writes(Refill refill, CommandLog.Author author) {
        List<Request> writes = new ArrayList<>(List.of(Request.cmd(Command.DEL, key, stampsKey)));
        encode(refill.after)
                .getJsonObject("values")
                .forEach(field -> writes.add(Request.cmd(
                        Command.HSET,
                        field.getKey().startsWith("@") ? stampsKey : key,
                        field.getKey(),
                        field.getValue())));
        String entry =
                author.entry(change, JsonObject.of("refill", "true"), values(refill.before), values(refill.after));
        writes.add(Request.cmd(Command.XADD, CommandLog.STREAM, "*", "entry", entry));
        return writes;
    }

    private Future<Boolean> commit(RedisLink redis, List<Request> writes, long version) {
        List<Request> transaction = new ArrayList<>(writes);
        transaction.addFirst(Request.cmd(Command.MULTI));
        if (this == CONFIGURATION && version > 0) {
            transaction.add(Request.cmd(Command.SET, VERSION, version));
        }
        transaction.add(Request.cmd(Command.EXEC));
        return redis.batch(transaction).map(results -> results.getLast() != null);
    }

    /** Makes the content of Redis replace all local copies. */
    Future<?> markRestored(RedisLink redis, long now) {
        return read(redis::send)
                .compose(stored -> redis.send(
                        Request.cmd(Command.HSET, stampsKey, RESTORED, Math.max(now, stored.restored() + 1))));
    }

    /** The format of files and messages: the version, and the fields as they are in Redis. */
    public static JsonObject encode(StampedValues content) {
        JsonObject fields = values(content)
                .put(STAMPED, String.valueOf(content.version()))
                .put(UNSTAMPED, String.valueOf(content.unstamped()))
                .put(RESTORED, String.valueOf(content.restored()));
        new TreeMap<>(content.stamps()).forEach((name, stamp) -> fields.put("@" + name, stamp.toString()));
        return JsonObject.of("version", content.version(), "values", fields);
    }

    private static JsonObject values(StampedValues content) {
        return new JsonObject(new TreeMap<String, Object>(content.values()));
    }

    /** Reads the result of {@link #encode}, or a file of release 0.4.0, whose engine list has no envelope. */
    public StampedValues decode(JsonObject json) {
        boolean enveloped = json.getValue("version") instanceof Number;
        JsonObject fields = enveloped ? json.getJsonObject("values") : json;
        Map<String, String> values = new HashMap<>();
        Map<String, Long> stamps = new HashMap<>();
        for (String field : fields.fieldNames()) {
            if (!field.startsWith("@")) {
                values.put(field, fields.getValue(field).toString());
            } else if (!field.startsWith("@@")) {
                stamps.put(field.substring(1), number(fields, field));
            }
        }
        if (this == ENGINES) {
            values.forEach(
                    (id, entry) -> stamps.computeIfAbsent(id, unstamped -> new JsonObject(entry).getLong("time")));
        }
        long version = enveloped ? json.getLong("version") : 0;
        long stamped = number(fields, STAMPED);
        long unstamped = version > stamped && !fields.isEmpty() ? version : number(fields, UNSTAMPED);
        return new StampedValues(Math.max(version, stamped), number(fields, RESTORED), unstamped, values, stamps);
    }

    private long number(JsonObject fields, String field) {
        String number = fields.getString(field, "0");
        return this == SCANS && !number.matches("-?\\d{1,18}") ? 0 : Long.parseLong(number);
    }

    @Override
    public String toString() {
        return key;
    }
}
