package dev.bourse.cli.configure;

import dev.bourse.platform.config.StartFailure;
import dev.bourse.platform.process.FreePorts;
import dev.bourse.platform.redis.RedisAddress;
import dev.bourse.platform.telemetry.Logging;
import dev.bourse.servers.EmbeddedRedis;
import io.vertx.core.Vertx;
import java.io.PrintStream;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletionException;

/** {@code ./bourse config}: shows and changes the configuration in Redis. The exit code is 1 if nothing was done. */
public final class ConfigCommand {
    private static final List<String> USAGE = List.of(
            "usage: ./bourse config get [KEY ...]         shows the version and all values, or those of some keys",
            "       ./bourse config set KEY=VALUE ...     changes values together, or none if one is not valid",
            "       ./bourse config unset KEY ...         returns to the defaults",
            "       ./bourse config history [--count=20]  shows the newest changes with time and author",
            "       ./bourse config watch                 shows each change when it is made, until Ctrl-C",
            "       ./bourse config export [FILE]         writes all values as a properties file",
            "       ./bourse config import FILE           replaces all values by those of a properties file",
            "",
            "  --expect=VERSION       changes nothing if the configuration has another version",
            "  --redis.folder=FOLDER  folder of the server that './bourse run' starts, default: data/redis",
            "",
            "BOURSE_REDIS_URL names another server. docs/operate/configuration.md has examples.");

    private ConfigCommand() {}

    /** Runs the command. */
    public static void main(String[] arguments) {
        System.exit(run(Arrays.asList(arguments), System.getenv(), System.out, System.err));
    }

    static int run(List<String> arguments, Map<String, String> environment, PrintStream out, PrintStream err) {
        if (arguments.isEmpty() || arguments.contains("--help") || arguments.contains("-h")) {
            USAGE.forEach(arguments.isEmpty() ? err::println : out::println);
            return arguments.isEmpty() ? 1 : 0;
        }
        ConfigOptions options = ConfigOptions.from(arguments, environment);
        if (!options.faults().isEmpty()) {
            options.faults().forEach(fault -> err.println("bourse: " + fault));
            return 1;
        }
        Logging.muteConnections();
        Optional<EmbeddedRedis> own = Optional.empty();
        Vertx vertx = Vertx.vertx();
        try {
            Optional<RedisAddress> address = options.redis()
                    .or(() -> EmbeddedRedis.running(options.folder()).map(RedisAddress::parse));
            if (address.isEmpty()) {
                // Nothing runs. The server has to run for this command only.
                EmbeddedRedis started =
                        EmbeddedRedis.at(options.folder(), FreePorts.tcp()).start();
                own = Optional.of(started);
                address = Optional.of(RedisAddress.parse(started.url()));
            }
            return new ConfigActions(vertx, address.orElseThrow(), out, err)
                    .run(options)
                    .join();
        } catch (StartFailure failure) {
            err.println("bourse: " + failure.getMessage());
            return 1;
        } catch (CompletionException failure) {
            Throwable cause = Objects.requireNonNullElse(failure.getCause(), failure);
            err.println("bourse: " + cause.getMessage());
            return 1;
        } finally {
            own.ifPresent(EmbeddedRedis::close);
            vertx.close();
        }
    }
}
