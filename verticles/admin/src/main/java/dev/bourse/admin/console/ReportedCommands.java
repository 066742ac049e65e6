package dev.bourse.admin.console;

import dev.bourse.admin.audit.AuditEntry;
import dev.bourse.admin.store.AuditLog;
import dev.bourse.platform.http.limit.Address;
import dev.bourse.platform.http.problem.Problem;
import dev.bourse.platform.redis.CommandLog;
import dev.bourse.platform.redis.RedisLink;
import dev.bourse.platform.redis.RedisUnavailableException;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import io.vertx.redis.client.Command;
import io.vertx.redis.client.Request;
import io.vertx.redis.client.Response;
import java.util.UUID;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Moves the entries of the {@link CommandLog} to the audit log. An entry leaves Redis only when the database has it.
 * Anyone who can write to Redis can claim any author, so these entries have a role and names that no user has. Runs on
 * the gateway's context.
 */
public final class ReportedCommands {
    private static final Logger LOG = LoggerFactory.getLogger(ReportedCommands.class);
    private static final long INTERVAL_MILLIS = 1_000;
    private static final String ROLE = "shell";
    private static final Pattern NOT_IN_NAME = Pattern.compile("[^\\w.-]");
    private static final int MAX_NAME_LENGTH = 31;
    private static final int MAX_UNREADABLE_LENGTH = 1_000;

    /** Returns the oldest entry, unless another gateway has taken it within the last 15 s. */
    private static final String TAKE = """
        local oldest = redis.call('XRANGE', KEYS[1], '-', '+', 'COUNT', 1)[1]
        if not oldest or (redis.call('GET', KEYS[2]) or ARGV[1]) ~= ARGV[1] then return false end
        redis.call('SET', KEYS[2], ARGV[1], 'PX', 15000)
        return {oldest[1], oldest[2][2]}
        """;

    private final RedisLink redis;
    private final AuditLog log;
    private final String reader = UUID.randomUUID().toString();
    /** The entry that was stored last. Redis may still have it. */
    private String stored = "";

    private boolean moving;
    private boolean reported;
    private boolean failedBefore;

    public ReportedCommands(RedisLink redis, AuditLog log) {
        this.redis = redis;
        this.log = log;
    }

    /** Looks for entries each second. */
    public void start(Vertx vertx) {
        vertx.setPeriodic(INTERVAL_MILLIS, timer -> {
            if (!moving) {
                moving = true;
                moveAll()
                        .onComplete(ended -> moving = false)
                        .onSuccess(moved -> reported = false)
                        .onComplete(result -> {
                            // A single failure is normal, because a shutdown closes the connection during a poll.
                            if (result.failed() && failedBefore) {
                                report(result.cause());
                            }
                            failedBefore = result.failed();
                        });
            }
        });
    }

    private Future<Void> moveAll() {
        return redis.send(Request.cmd(Command.EVAL, TAKE, 2, CommandLog.STREAM, "audit:reader", reader))
                .compose(oldest -> oldest == null ? Future.succeededFuture() : move(oldest));
    }

    private Future<Void> move(Response oldest) {
        String id = oldest.get(0).toString();
        Future<?> added = id.equals(stored)
                ? Future.succeededFuture()
                : log.add(entry(id, oldest.get(1).toString()));
        return added.compose(number -> {
                    stored = id;
                    return redis.send(Request.cmd(Command.XDEL, CommandLog.STREAM, id));
                })
                .compose(deleted -> moveAll());
    }

    /** @param id begins with the time at which Redis made the change */
    private static AuditEntry entry(String id, String text) {
        long millis = Long.parseUnsignedLong(id.substring(0, id.indexOf('-')));
        String credential = "redis:" + id;
        try {
            JsonObject json = new JsonObject(text);
            String user = name(json.getString("user")) + "@" + name(json.getString("host"));
            String address = Address.find(json.getString("address"))
                    .map(Address::toString)
                    .orElse("");
            return new AuditEntry(
                    0,
                    millis,
                    new AuditEntry.Caller(user, ROLE, credential, address),
                    CommandLog.Change.valueOf(json.getString("change")).call(),
                    json.getJsonObject("parameters").encode(),
                    new AuditEntry.Outcome(
                            200,
                            "",
                            json.getJsonObject("oldValue").encode(),
                            json.getJsonObject("newValue").encode()));
        } catch (RuntimeException unreadable) {
            // An unreadable entry must neither be lost nor hold up the entries behind it.
            String start = text.substring(0, Math.min(text.length(), MAX_UNREADABLE_LENGTH));
            return new AuditEntry(
                    0,
                    millis,
                    new AuditEntry.Caller("@", ROLE, credential, ""),
                    "unreadableCommand",
                    JsonObject.of("text", start).encode(),
                    AuditEntry.Outcome.UNKNOWN);
        }
    }

    private static String name(String claimed) {
        return NOT_IN_NAME
                .matcher(claimed.substring(0, Math.min(claimed.length(), MAX_NAME_LENGTH)))
                .replaceAll("?");
    }

    /** The links to Redis and to the database report their own outages. */
    private void report(Throwable failure) {
        if (!reported && !(failure instanceof RedisUnavailableException) && !(failure instanceof Problem)) {
            reported = true;
            LOG.warn(
                    "changes made with the CLI are queued in Redis until they can be written to the audit log: {}",
                    failure.toString());
        }
    }
}
