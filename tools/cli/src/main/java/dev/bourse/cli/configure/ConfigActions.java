package dev.bourse.cli.configure;

import dev.bourse.platform.config.Setting;
import dev.bourse.platform.config.store.ChangeResult;
import dev.bourse.platform.config.store.ChangeResult.Changed;
import dev.bourse.platform.config.store.ChangeResult.Conflict;
import dev.bourse.platform.config.store.ChangeResult.Refused;
import dev.bourse.platform.config.store.Configuration;
import dev.bourse.platform.config.store.ConfigurationChange;
import dev.bourse.platform.config.store.ConfigurationService;
import dev.bourse.platform.redis.RedisAddress;
import dev.bourse.platform.redis.RedisLink;
import dev.bourse.platform.time.Clock;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.io.PrintStream;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;

/** The actions of {@code ./bourse config}. Each returns the exit code. */
final class ConfigActions {
    private static final Duration TIMEOUT = Duration.ofSeconds(10);
    private static final long WATCH_MILLIS = 500;

    private final Vertx vertx;
    private final RedisLink redis;
    private final ConfigurationService configuration;
    private final PrintStream out;
    private final PrintStream err;

    ConfigActions(Vertx vertx, RedisAddress address, PrintStream out, PrintStream err) {
        this.vertx = vertx;
        this.redis = RedisLink.open(vertx, address, TIMEOUT, connection -> Future.succeededFuture());
        this.configuration = new ConfigurationService(vertx, redis, Clock.SYSTEM, Optional.of(AllGroups::review));
        this.out = out;
        this.err = err;
    }

    CompletableFuture<Integer> run(ConfigOptions options) {
        return redis.connected(TIMEOUT)
                .compose(ready -> act(options))
                .toCompletionStage()
                .toCompletableFuture();
    }

    private Future<Integer> act(ConfigOptions options) {
        List<String> words = options.words();
        return switch (options.action()) {
            case "get" -> configuration.read().map(current -> show(current, words));
            case "set" -> change(options, ConfigFiles.pairs(words));
            case "unset" -> change(options, ConfigFiles.removals(words));
            case "history" -> configuration.history(0, options.count()).map(this::show);
            case "watch" -> configuration.read().compose(current -> watch(current.version()));
            case "export" -> configuration.read().compose(current -> write(current, words));
            case "import" -> read(words).compose(values -> replace(options, values));
            default ->
                Future.failedFuture("'" + options.action()
                        + "' is not allowed after config, allowed are get, set, unset, history, watch, export"
                        + " and import");
        };
    }

    private int show(Configuration current, List<String> keys) {
        if (keys.isEmpty()) {
            out.println("version " + current.version());
            current.values().forEach((key, value) -> out.println(key + " = " + value));
            return 0;
        }
        int code = 0;
        for (String key : keys) {
            if (current.values().containsKey(key)) {
                out.println(key + " = " + current.values().get(key));
            } else if (Setting.keys().contains(key)) {
                out.println(key + " is not set, so each process uses its default");
            } else {
                err.println("bourse: " + key + " is not known, docs/reference/settings.md lists the settings");
                code = 1;
            }
        }
        return code;
    }

    private int show(List<ConfigurationChange> changes) {
        changes.forEach(change -> {
            out.println("version " + change.version() + "  " + change.time() + "  " + change.author());
            change.values()
                    .forEach(value -> out.println("  " + value.key() + ": "
                            + value.before().orElse("(default)") + " -> "
                            + value.after().orElse("(default)")));
        });
        return 0;
    }

    private Future<Integer> watch(long version) {
        return configuration
                .history(version, Integer.MAX_VALUE)
                .recover(away -> Future.succeededFuture(List.of()))
                .compose(changes -> {
                    show(changes);
                    long next = changes.isEmpty() ? version : changes.getLast().version();
                    return vertx.timer(WATCH_MILLIS).compose(later -> watch(next));
                });
    }

    private Future<Integer> write(Configuration current, List<String> words) {
        String text = ConfigFiles.text(current);
        if (words.isEmpty()) {
            out.print(text);
            return Future.succeededFuture(0);
        }
        return vertx.executeBlocking(() -> {
            ConfigFiles.write(words.getFirst(), text);
            out.println("version " + current.version() + " is in " + words.getFirst());
            return 0;
        });
    }

    private Future<Map<String, String>> read(List<String> words) {
        return words.size() == 1
                ? vertx.executeBlocking(() -> ConfigFiles.read(words.getFirst()))
                : Future.failedFuture("import needs one file after it");
    }

    private Future<Integer> replace(ConfigOptions options, Map<String, String> values) {
        return configuration.read().compose(current -> {
            Map<String, Optional<String>> changes = new HashMap<>();
            current.values().keySet().forEach(key -> changes.put(key, Optional.empty()));
            values.forEach((key, value) -> changes.put(key, Optional.of(value)));
            return change(options, changes);
        });
    }

    private Future<Integer> change(ConfigOptions options, Map<String, Optional<String>> changes) {
        String author = System.getProperty("user.name", "unknown");
        return configuration
                .change(new TreeMap<>(changes), author, options.expected())
                .map(this::show);
    }

    private int show(ChangeResult result) {
        return switch (result) {
            case Changed changed -> {
                out.println("the configuration has version " + changed.version());
                changed.notes().forEach(out::println);
                yield 0;
            }
            case Refused refused -> {
                refused.faults().forEach(fault -> err.println("bourse: " + fault));
                yield 1;
            }
            case Conflict conflict -> {
                err.println("bourse: " + conflict.message());
                yield 1;
            }
        };
    }
}
