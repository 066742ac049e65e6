package dev.bourse.cli.configure;

import dev.bourse.classification.registry.PayloadFolder;
import dev.bourse.classification.registry.RedisRefill;
import dev.bourse.cli.cluster.GroupName;
import dev.bourse.gateway.GatewayGroup;
import dev.bourse.platform.bus.Retry;
import dev.bourse.platform.config.CommandSettings;
import dev.bourse.platform.config.LiveSettings;
import dev.bourse.platform.config.Setting;
import dev.bourse.platform.config.SettingSources;
import dev.bourse.platform.config.Settings;
import dev.bourse.platform.config.SettingsReview;
import dev.bourse.platform.config.StartFailure;
import dev.bourse.platform.config.store.ChangeResult;
import dev.bourse.platform.config.store.Configuration;
import dev.bourse.platform.config.store.ConfigurationChange;
import dev.bourse.platform.config.store.ConfigurationOptions;
import dev.bourse.platform.config.store.ConfigurationService;
import dev.bourse.platform.launch.Application;
import dev.bourse.platform.launch.CommandLines;
import dev.bourse.platform.process.FreePorts;
import dev.bourse.platform.redis.RedisAddress;
import dev.bourse.platform.redis.RedisLink;
import dev.bourse.platform.telemetry.Logging;
import dev.bourse.platform.time.Clock;
import dev.bourse.servers.EmbeddedRedis;
import dev.bourse.standalone.participants.ParticipantsGroup;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.io.Reader;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Properties;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiFunction;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code bourse config}: shows and changes the configuration in Redis. The exit code is 1 if nothing was done. */
@Command(
        name = "config",
        exitCodeOnInvalidInput = 1,
        modelTransformer = CommandSettings.class,
        description = {
            "View and change the shared configuration at runtime.",
            "Connects to the Redis server that './bourse run' keeps in data/redis. Pass --redis.folder=DIR"
                    + " after the subcommand for a different directory, or set BOURSE_REDIS_URL for a different"
                    + " server."
        })
public final class ConfigCommand implements Runnable {
    private static final Duration TIMEOUT = Duration.ofSeconds(10);
    private static final long WATCH_MILLIS = 500;
    /** The time that processes need to reconnect to a Redis that has just started. */
    private static final long RECONNECT_MILLIS = 2_000;

    private static final int MAX_CHANGES = 10_000;

    private final Map<String, String> environment;

    @Spec
    private @Nullable CommandSpec spec;

    /** The option of the commands that change values. */
    static final class Expected {
        @Option(
                names = "--expect",
                paramLabel = "VERSION",
                description = "Apply the change only if the configuration is at this version.")
        private @Nullable Long version;
    }

    ConfigCommand() {
        this(System.getenv());
    }

    ConfigCommand(Map<String, String> environment) {
        this.environment = environment;
    }

    @Override
    public void run() {
        throw CommandLines.missingSubcommand(spec());
    }

    @Command(name = "get", description = "Show the configuration version and values.")
    void get(
            @Parameters(
                            paramLabel = "KEY",
                            arity = "0..*",
                            description = "Settings to show (default: all that are set).")
                    @Nullable
                    List<String> keys) {
        Configuration current = call(ConfigurationService::read);
        if (keys == null) {
            print("version " + current.version());
            current.values().forEach((key, value) -> print(key + " = " + value));
            return;
        }
        List<String> faults = new ArrayList<>();
        for (String key : keys) {
            if (current.values().containsKey(key)) {
                print(key + " = " + current.values().get(key));
            } else if (Setting.keys().contains(key)) {
                print(key + " is not set, so each process uses its default");
            } else {
                faults.add(key + " is not known, see docs/reference/settings.md");
            }
        }
        StartFailure.unlessEmpty(faults);
    }

    @Command(name = "set", description = "Set values atomically. If any value is invalid, nothing changes.")
    void set(
            @Parameters(
                            paramLabel = "KEY=VALUE",
                            arity = "1..*",
                            description = "Values to set, such as participants.rate=200.")
                    List<String> pairs,
            @Mixin Expected expected) {
        Map<String, Optional<String>> changes = new TreeMap<>();
        for (String pair : pairs) {
            int equals = pair.indexOf('=');
            if (equals < 1) {
                throw new StartFailure("'" + pair + "' is not KEY=VALUE, such as participants.rate=200");
            }
            String key = pair.substring(0, equals);
            if (changes.put(key, Optional.of(pair.substring(equals + 1).strip())) != null) {
                throw new StartFailure(key + " is given twice");
            }
        }
        conclude(call(configuration -> change(configuration, changes, expected)));
    }

    @Command(name = "unset", description = "Reset settings to their defaults.")
    void unset(
            @Parameters(
                            paramLabel = "KEY",
                            arity = "1..*",
                            description = "Settings to reset, such as participants.rate.")
                    List<String> keys,
            @Mixin Expected expected) {
        Map<String, Optional<String>> changes = new TreeMap<>();
        keys.forEach(key -> changes.put(key, Optional.empty()));
        conclude(call(configuration -> change(configuration, changes, expected)));
    }

    @Command(name = "history", description = "Show recent changes with their time and author.")
    void history(
            @Option(
                            names = "--count",
                            paramLabel = "N",
                            defaultValue = "20",
                            description = "Number of changes to show (default: 20).")
                    int count) {
        if (count < 1 || count > MAX_CHANGES) {
            throw new StartFailure("--count must be from 1 to " + MAX_CHANGES + ", but is " + count);
        }
        call(configuration -> configuration.history(0, count)).forEach(this::show);
    }

    @Command(name = "watch", description = "Print changes as they happen, until you press Ctrl-C.")
    void watch() {
        call((vertx, configuration) ->
                configuration.read().compose(current -> watch(vertx, configuration, current.version())));
    }

    private Future<Void> watch(Vertx vertx, ConfigurationService configuration, long version) {
        AtomicLong shown = new AtomicLong(version);
        return Retry.until(
                vertx,
                Duration.ofMillis(WATCH_MILLIS),
                () -> configuration
                        .history(shown.get(), Integer.MAX_VALUE)
                        .onSuccess(changes -> changes.forEach(change -> {
                            show(change);
                            shown.set(change.version());
                        }))
                        .transform(orAway -> Future.succeededFuture(false)));
    }

    @Command(name = "export", description = "Export all values to a properties file or to standard output.")
    void export(
            @Parameters(paramLabel = "FILE", arity = "0..1", description = "The file to write.") @Nullable Path file)
            throws IOException {
        Configuration current = call(ConfigurationService::read);
        List<String> lines = new ArrayList<>(List.of("# Version " + current.version()
                + " of the configuration. './bourse config import FILE' restores it."));
        for (Map.Entry<String, String> value : current.values().entrySet()) {
            Properties one = new Properties();
            one.setProperty(value.getKey(), value.getValue());
            StringWriter text = new StringWriter();
            one.store(text, null);
            // The first line is a comment with the time, which would differ in each export.
            text.toString().lines().skip(1).forEach(lines::add);
        }
        if (file == null) {
            lines.forEach(this::print);
        } else {
            Files.write(file, lines);
            print("exported version " + current.version() + " to " + file);
        }
    }

    @Command(name = "import", description = "Replace the configuration with the contents of a properties file.")
    void replace(
            @Parameters(paramLabel = "FILE", description = "Properties file, as written by export.") Path file,
            @Mixin Expected expected) {
        Properties properties = new Properties();
        try (Reader reader = Files.newBufferedReader(file)) {
            properties.load(reader);
        } catch (IOException | IllegalArgumentException unreadable) {
            throw new StartFailure(file + " is not a readable UTF-8 properties file", unreadable);
        }
        conclude(call(configuration -> configuration.read().compose(current -> {
            Map<String, Optional<String>> changes = new TreeMap<>();
            current.values().keySet().forEach(key -> changes.put(key, Optional.empty()));
            properties.forEach((key, value) -> changes.put((String) key, Optional.of(((String) value).strip())));
            return change(configuration, changes, expected);
        })));
    }

    @Command(
            name = "refill",
            description = "Refill an empty or outdated Redis with the configuration and engines that the processes"
                    + " have kept. Requires the default Redis user.")
    void refill() {
        Settings settings = CommandSettings.of(spec(), environment);
        // The files in this directory may have nothing to do with a server that is named explicitly.
        boolean here = settings.local("redis.url").isEmpty()
                && settings.local("redis.folder").isEmpty();
        Optional<Path> copy = Optional.of(ConfigurationOptions.from(settings).copy())
                .filter(path -> here || settings.local("redis.copy").isPresent());
        Optional<Path> payloads = Optional.of(PayloadFolder.path(settings))
                .filter(path -> here || settings.local(PayloadFolder.SETTING).isPresent());
        StartFailure.unlessEmpty(connect(
                settings,
                (vertx, redis) -> vertx.timer(RECONNECT_MILLIS)
                        .compose(due -> new RedisRefill(vertx, redis, this::print).addFiles(copy, payloads))
                        .compose(RedisRefill::addProcesses)
                        .compose(RedisRefill::write)));
        print("Redis has everything that these copies have");
    }

    private static Future<ChangeResult> change(
            ConfigurationService configuration, Map<String, Optional<String>> changes, Expected expected) {
        OptionalLong version = expected.version == null ? OptionalLong.empty() : OptionalLong.of(expected.version);
        return configuration.thisUser().compose(author -> configuration.change(changes, author, version));
    }

    private void conclude(ChangeResult result) {
        switch (result) {
            case ChangeResult.Changed changed -> {
                print("the configuration is at version " + changed.version());
                changed.notes().forEach(this::print);
            }
            case ChangeResult.Refused refused -> StartFailure.unlessEmpty(refused.faults());
            case ChangeResult.Conflict conflict -> throw new StartFailure(conflict.message());
        }
    }

    private void show(ConfigurationChange change) {
        print("version " + change.version() + "  " + change.time() + "  " + change.author());
        change.values()
                .forEach(value -> print("  " + value.key() + ": "
                        + value.before().orElse("(default)") + " -> "
                        + value.after().orElse("(default)")));
    }

    private <T> T call(Function<ConfigurationService, Future<T>> action) {
        return call((vertx, configuration) -> action.apply(configuration));
    }

    private <T> T call(BiFunction<Vertx, ConfigurationService, Future<T>> action) {
        return connect(
                CommandSettings.of(spec(), environment),
                (vertx, redis) -> action.apply(
                        vertx,
                        new ConfigurationService(vertx, redis, Clock.SYSTEM, Optional.of(ConfigCommand::review))));
    }

    /** Connects to Redis and waits for an action. If no server runs, one runs for this action only. */
    private static <T> T connect(Settings settings, BiFunction<Vertx, RedisLink, Future<T>> action) {
        Optional<RedisAddress> named = RedisAddress.from(settings);
        Path folder = settings.path("redis.folder", Path.of("data", "redis"));
        CommandSettings.requireValid(settings);
        Logging.muteConnections();
        Optional<RedisAddress> running =
                named.or(() -> EmbeddedRedis.running(folder).map(RedisAddress::parse));
        Optional<EmbeddedRedis> own = running.isPresent()
                ? Optional.empty()
                : Optional.of(EmbeddedRedis.at(folder, FreePorts.tcp()).start());
        Vertx vertx = Vertx.vertx();
        try {
            RedisAddress address =
                    running.orElseGet(() -> RedisAddress.parse(own.orElseThrow().url()));
            RedisLink redis = RedisLink.open(vertx, address, TIMEOUT, connection -> Future.succeededFuture());
            return redis.connected(TIMEOUT)
                    .compose(ready -> action.apply(vertx, redis))
                    .toCompletionStage()
                    .toCompletableFuture()
                    .join();
        } finally {
            own.ifPresent(EmbeddedRedis::close);
            vertx.close();
        }
    }

    /** Checks a change with the groups in this program, so that no process has to run. */
    private static SettingsReview review(Map<String, String> before, Map<String, String> after, Set<String> changed) {
        LiveSettings live =
                Settings.of(SettingSources.read(List.of(), Map.of())).live();
        live.apply(before);
        return live.review(after, changed, settings -> {
            for (GroupName group : EnumSet.complementOf(EnumSet.of(GroupName.TRADING))) {
                Application.check(settings, group.create());
            }
            Application.check(settings, new ParticipantsGroup(new GatewayGroup()));
        });
    }

    private void print(String line) {
        spec().commandLine().getOut().println(line);
    }

    private CommandSpec spec() {
        return Objects.requireNonNull(spec);
    }
}
