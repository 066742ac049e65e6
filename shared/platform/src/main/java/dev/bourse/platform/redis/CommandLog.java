package dev.bourse.platform.redis;

import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;
import io.vertx.redis.client.Command;
import io.vertx.redis.client.Request;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Queues the changes that commands such as {@code bourse config} make in Redis for the audit log. The script that makes
 * a change also adds its entry to a stream, so there is no change without one. The entry stays there until a gateway
 * has stored it.
 */
public final class CommandLog {
    /** The stream. Each of its items has the field {@code entry}. */
    public static final String STREAM = "audit:commands";

    /** A part of a script whose last argument is the result of {@link Author#entry}, or empty for no entry. */
    public static final String APPEND =
            " if ARGV[#ARGV] ~= '' then redis.call('XADD', '" + STREAM + "', '*', 'entry', ARGV[#ARGV]) end ";

    private static final Pattern CLIENT = Pattern.compile("\\baddr=\\[?([0-9a-f.:]+)]?:\\d+");

    private CommandLog() {}

    /** The changes that a command can make, by their names in the audit log. */
    public enum Change {
        CONFIGURATION("changeConfiguration"),
        PUT_ENGINE("putEngine"),
        REMOVE_ENGINE("removeEngine");

        private final String call;

        Change(String call) {
            this.call = call;
        }

        public String call() {
            return call;
        }
    }

    /**
     * Who runs a command.
     *
     * @param user the user of the operating system
     * @param address the address that Redis sees, empty if it does not say
     */
    public record Author(String user, String host, String address) {
        /** The user of this process. */
        public static Future<Author> of(RedisLink redis) {
            String user = System.getProperty("user.name", "unknown");
            String host = thisHost();
            return redis.send(Request.cmd(Command.CLIENT, "INFO"))
                    .otherwiseEmpty()
                    .map(info -> {
                        Matcher address = CLIENT.matcher(String.valueOf(info));
                        return new Author(user, host, address.find() ? address.group(1) : "");
                    });
        }

        private static String thisHost() {
            try {
                return InetAddress.getLocalHost().getHostName();
            } catch (UnknownHostException nameless) {
                return System.getenv().getOrDefault("HOSTNAME", "unknown");
            }
        }

        /** The entry of a change, with the values before and after it. */
        public String entry(Change change, JsonObject parameters, JsonObject before, JsonObject after) {
            return new JsonObject()
                    .put("user", user)
                    .put("host", host)
                    .put("address", address)
                    .put("change", change.name())
                    .put("parameters", parameters)
                    .put("oldValue", before)
                    .put("newValue", after)
                    .encode();
        }
    }
}
