package dev.bourse.platform.config.store;

import dev.bourse.platform.config.store.ConfigurationChange.Value;
import dev.bourse.platform.redis.CommandLog;
import dev.bourse.platform.redis.DurableHash;
import dev.bourse.platform.redis.RedisLink;
import io.vertx.core.Future;
import io.vertx.redis.client.Command;
import io.vertx.redis.client.Request;
import io.vertx.redis.client.Response;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/**
 * The keys in Redis. The hash {@code configuration} has the values, {@code configuration:version} counts the changes,
 * and the stream {@code configuration:history} has an entry for each. Scripts change them together.
 */
final class ConfigurationStore {
    /** Channel on which the number of each new version is sent. */
    static final String CHANGES = "configuration:changes";

    private static final String VALUES = "configuration";
    private static final String VERSION = "configuration:version";
    private static final String HISTORY = "configuration:history";

    /**
     * Arguments: the expected version, time, author, time in milliseconds, and for each change its key, 1 to set or 0
     * to remove, its value. The last one is that of {@link CommandLog#APPEND}.
     */
    private static final String CHANGE = DurableHash.STAMP + """
        local stamped = tonumber(redis.call('HGET', KEYS[2], '@@version') or '0')
        local version = math.max(stamped, tonumber(redis.call('GET', KEYS[1]) or '0'))
        if version ~= tonumber(ARGV[1]) then return {0, version} end
        """ + CommandLog.APPEND + """
        if version > stamped and #redis.call('HGETALL', KEYS[2]) > 0 then
          redis.call('HSET', KEYS[2], '@@unstamped', version)
        end
        -- The history is ahead if the other keys were lost, and it rejects a reused version.
        local last = redis.call('XREVRANGE', KEYS[3], '+', '-', 'COUNT', 1)[1]
        version = math.max(version, last and tonumber(string.match(last[1], '%d+')) or 0) + 1
        redis.call('HSET', KEYS[2], '@@version', version)
        local entry = {'time', ARGV[2], 'author', ARGV[3]}
        for i = 5, #ARGV - 1, 3 do
          stamp(KEYS[2], ARGV[i], ARGV[4], ARGV[i + 1] == '1' and 1 or -1)
          local old = redis.call('HGET', KEYS[2], ARGV[i])
          table.insert(entry, 'key')
          table.insert(entry, ARGV[i])
          if old then
            table.insert(entry, 'old')
            table.insert(entry, old)
          end
          if ARGV[i + 1] == '1' then
            redis.call('HSET', KEYS[2], ARGV[i], ARGV[i + 2])
            table.insert(entry, 'new')
            table.insert(entry, ARGV[i + 2])
          else
            redis.call('HDEL', KEYS[2], ARGV[i])
          end
        end
        redis.call('SET', KEYS[1], version)
        redis.call('XADD', KEYS[3], 'MAXLEN', '~', 10000, string.format('%d-0', version), unpack(entry))
        redis.call('PUBLISH', 'configuration:changes', version)
        return {1, version}
        """;

    private final RedisLink redis;

    ConfigurationStore(RedisLink redis) {
        this.redis = redis;
    }

    Future<Configuration> read() {
        return DurableHash.CONFIGURATION.read(redis::send).map(Configuration::of);
    }

    /**
     * Applies changes together, if nobody else has changed the configuration since this version.
     *
     * @param changes the new values, empty to remove a key
     * @param audit the entry for the {@link CommandLog}, or an empty text
     * @return the new version, or empty if there is another version in Redis
     */
    Future<Optional<Long>> change(
            long expected, Map<String, Optional<String>> changes, String author, Instant time, String audit) {
        Request request = Request.cmd(Command.EVAL)
                .arg(CHANGE)
                .arg(3)
                .arg(VERSION)
                .arg(VALUES)
                .arg(HISTORY)
                .arg(expected)
                .arg(time.toString())
                .arg(author)
                .arg(time.toEpochMilli());
        changes.forEach(
                (key, value) -> request.arg(key).arg(value.isPresent() ? 1 : 0).arg(value.orElse("")));
        return redis.send(request.arg(audit)).map(answer -> {
            Response result = Objects.requireNonNull(answer);
            return result.get(0).toInteger() == 1 ? Optional.of(result.get(1).toLong()) : Optional.empty();
        });
    }

    /** The newest changes after a version, oldest first. */
    Future<List<ConfigurationChange>> history(long after, int max) {
        Request request = Request.cmd(Command.XREVRANGE)
                .arg(HISTORY)
                .arg("+")
                .arg("(" + after)
                .arg("COUNT")
                .arg(max);
        return redis.send(request).map(answer -> {
            List<ConfigurationChange> changes = new ArrayList<>();
            Objects.requireNonNull(answer).forEach(entry -> changes.addFirst(change(entry)));
            return changes;
        });
    }

    private static ConfigurationChange change(Response entry) {
        Response fields = entry.get(1);
        List<Value> values = new ArrayList<>();
        for (int i = 4; i < fields.size(); i += 2) {
            String text = fields.get(i + 1).toString();
            switch (fields.get(i).toString()) {
                case "key" -> values.add(new Value(text, Optional.empty(), Optional.empty()));
                case "old" -> {
                    Value last = values.removeLast();
                    values.add(new Value(last.key(), Optional.of(text), last.after()));
                }
                default -> {
                    Value last = values.removeLast();
                    values.add(new Value(last.key(), last.before(), Optional.of(text)));
                }
            }
        }
        long version = Long.parseLong(entry.get(0).toString().split("-", 2)[0]);
        return new ConfigurationChange(
                version, Instant.parse(fields.get(1).toString()), fields.get(3).toString(), values);
    }
}
