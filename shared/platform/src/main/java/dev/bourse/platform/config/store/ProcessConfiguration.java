package dev.bourse.platform.config.store;

import com.hazelcast.core.HazelcastInstance;
import dev.bourse.platform.config.LiveSettings;
import dev.bourse.platform.config.Setting;
import dev.bourse.platform.config.Settings;
import dev.bourse.platform.config.SettingsReview;
import dev.bourse.platform.config.SharedSettings;
import dev.bourse.platform.redis.DurableHash;
import dev.bourse.platform.redis.LocalCopy;
import dev.bourse.platform.redis.RedisAddress;
import dev.bourse.platform.redis.RedisLink;
import dev.bourse.platform.redis.merge.StampedValues;
import dev.bourse.platform.telemetry.Telemetry;
import dev.bourse.platform.time.Clock;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.json.JsonObject;
import io.vertx.redis.client.Command;
import io.vertx.redis.client.RedisConnection;
import io.vertx.redis.client.Request;
import io.vertx.redis.client.Response;
import io.vertx.redis.client.ResponseType;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The shared configuration in a process. It reads the configuration for the start, applies each change to the running
 * process, and reviews proposed changes. It has its own Vert.x, because the settings are read before the process has
 * another one. Safe for all threads.
 */
public final class ProcessConfiguration {
    private static final Logger LOG = LoggerFactory.getLogger(ProcessConfiguration.class);
    private static final Duration TIMEOUT = Duration.ofSeconds(5);
    /** The start polls Redis 40 times at intervals of 50 ms, so that it waits longer on a busy machine. */
    private static final long TURN_MILLIS = 50;

    private static final int TURNS = 40;

    /** Redis is also polled, because it announces neither a flush nor a restore. */
    private static final long POLL_MILLIS = 1_000;

    private final Vertx vertx;
    /** All changes are applied here, one after the other. */
    private final Context context;

    private final RedisAddress address;
    private final LocalCopy copy;
    private final RedisLink copyRequests;
    private final RedisLink redis;
    private final CompletableFuture<Configuration> start = new CompletableFuture<>();
    private volatile Configuration newest = Configuration.EMPTY;
    private volatile Configuration applied = Configuration.EMPTY;
    private volatile Consumer<Configuration> follower = configuration -> {};
    private volatile Optional<RedisLink> messages = Optional.empty();
    private volatile String source;
    private volatile boolean following;
    private volatile boolean leaving;

    /** What the cluster's mirror added at startup. It is untrusted, so it is never saved or used for a refill. */
    private StampedValues borrowed = StampedValues.EMPTY;

    private long borrowedMillis;

    private ProcessConfiguration(RedisAddress address, Path copy) {
        this.vertx = Vertx.vertx(new VertxOptions().setEventLoopPoolSize(1).setWorkerPoolSize(1));
        this.context = vertx.getOrCreateContext();
        this.address = address;
        this.copy = new LocalCopy(DurableHash.CONFIGURATION, copy);
        this.source = "Redis at " + address;
        // Each new connection reads the configuration, because changes may have been missed before.
        this.redis = RedisLink.open(
                vertx,
                address,
                TIMEOUT,
                connection -> DurableHash.CONFIGURATION.read(connection::send).onSuccess(this::received));
        this.copyRequests = DurableHash.CONFIGURATION.copies().subscribe(vertx, address, this::offerCopy);
        vertx.setPeriodic(POLL_MILLIS, due -> refresh());
        await(TURNS);
    }

    private void offerCopy(JsonObject request) {
        redis.connected(TIMEOUT)
                .compose(connected ->
                        DurableHash.CONFIGURATION.copies().respond(redis, request, DurableHash.encode(copy.content())))
                .onFailure(failure -> LOG.warn("cannot send the configuration copy to Redis: {}", failure.toString()));
    }

    private void await(int turns) {
        if (turns == 0) {
            context.executeBlocking(() -> {
                useCopy();
                return true;
            });
        } else if (!start.isDone()) {
            vertx.setTimer(TURN_MILLIS, next -> await(turns - 1));
        }
    }

    /** Connects to Redis. Do not call it on an event loop. */
    public static ProcessConfiguration open(RedisAddress address, Path copy) {
        return new ProcessConfiguration(address, copy);
    }

    /** The configuration for the start. It is the last copy if Redis does not answer within two seconds. */
    public CompletableFuture<Configuration> start() {
        return start;
    }

    /** Where the configuration for the start comes from, for the log. */
    public String source() {
        return source;
    }

    /** The version that the running process uses. */
    public long version() {
        return applied.version();
    }

    /** Exports the version, and the state of Redis. */
    public void measure(Telemetry telemetry) {
        telemetry.gauge("configuration.version", "Version of the shared configuration in use", this::version);
        telemetry.gauge(
                "redis.connected", "1 if this process is connected to Redis", () -> redis.isConnected() ? 1 : 0);
        copy.measure(telemetry);
    }

    /**
     * Publishes this process's copy to the cluster from now on. Call it before {@link #follow}.
     *
     * @return the configuration to start with instead, if other members know changes that this process could not read
     */
    public Future<Optional<Configuration>> join(Vertx member, HazelcastInstance hazelcast) {
        boolean needed = !redis.isConnected() || copy.content().version() == 0;
        Context caller = member.getOrCreateContext();
        return new ConfigurationMirror(member, hazelcast, copy, () -> leaving)
                .start(needed)
                .compose(mirrored -> Future.fromCompletionStage(
                        context.executeBlocking(() -> borrow(mirrored)).toCompletionStage(), caller));
    }

    /** Stops publishing, before the member shuts down. */
    public void leave() {
        leaving = true;
    }

    private Optional<Configuration> borrow(StampedValues mirrored) {
        if (copy.content().covers(mirrored)) {
            return Optional.empty();
        }
        borrowed = mirrored;
        borrowedMillis = Clock.SYSTEM.millis();
        newest = Configuration.of(borrowed.merge(copy.content()));
        applied = newest;
        LOG.warn(
                "starting with configuration version {} from the cluster, because Redis did not provide it", version());
        return Optional.of(applied);
    }

    /**
     * Applies all further changes to the running process.
     *
     * @param process the name of the process in reviews
     * @param check reads all settings of the process, as at its start
     */
    public void follow(LiveSettings live, String process, Consumer<Settings> check) {
        follower = configuration -> apply(configuration, live, check);
        following = true;
        context.executeBlocking(() -> {
            logRefused(applied, applied.values().keySet());
            follower.accept(newest);
            return true;
        });
        messages = Optional.of(RedisLink.subscriber(vertx, address, TIMEOUT, connection -> {
            connection.handler(message -> onMessage(message, live, process, check));
            return subscribe(connection).onSuccess(subscribed -> refresh());
        }));
    }

    /** Closes the connections. */
    public Future<Void> close() {
        // Use a separate promise, because a future that belongs to a closed event loop never completes.
        return Future.future(closed -> messages.map(RedisLink::close)
                .orElse(Future.succeededFuture())
                .eventually(copyRequests::close)
                .eventually(redis::close)
                .onComplete(disconnected -> vertx.close().onComplete(closed)));
    }

    private static Future<?> subscribe(RedisConnection connection) {
        return connection.send(
                Request.cmd(Command.SUBSCRIBE).arg(ConfigurationStore.CHANGES).arg(Reviews.CHANNEL));
    }

    private void onMessage(Response message, LiveSettings live, String process, Consumer<Settings> check) {
        if (message.type() == ResponseType.SIMPLE
                || message.size() != 3
                || !message.get(0).toString().equals("message")) {
            return;
        }
        if (message.get(1).toString().equals(ConfigurationStore.CHANGES)) {
            refresh();
        } else {
            JsonObject request = new JsonObject(message.get(2).toString());
            context.executeBlocking(() -> live.review(Reviews.configuration(request), Reviews.changed(request), check))
                    .compose(review -> Reviews.respond(redis, request, process, review))
                    .onFailure(failed -> LOG.warn("cannot respond to a configuration review", failed));
        }
    }

    /** If it fails, the connection is replaced, and the new one reads the configuration. */
    private void refresh() {
        DurableHash.CONFIGURATION.read(redis::send).onSuccess(this::received);
    }

    private void received(StampedValues stored) {
        context.executeBlocking(() -> {
            if (stored.covers(borrowed) || stored.lastChange() > borrowedMillis) {
                borrowed = StampedValues.EMPTY;
            }
            StampedValues known = borrowed.merge(copy.update(stored));
            Configuration before = newest;
            newest = Configuration.of(known);
            if (!start.isDone()) {
                if (!known.equals(stored)) {
                    source = copy.file() + ", because Redis at " + address + " is empty or outdated";
                }
                applied = newest;
                start.complete(newest);
            }
            if (!newest.equals(before)) {
                follower.accept(newest);
            }
            if (following) {
                copy.report(!known.equals(stored), known.differences(stored));
            }
            return true;
        });
    }

    private void useCopy() {
        if (!start.isDone()) {
            Configuration last = Configuration.of(copy.content());
            source = last.version() > 0
                    ? copy.file() + ", because Redis at " + address + " is not responding"
                    : "local settings only, because Redis at " + address + " is not responding and there is no copy in "
                            + copy.file();
            newest = last;
            applied = last;
            start.complete(last);
        }
    }

    private void apply(Configuration next, LiveSettings live, Consumer<Settings> check) {
        Configuration before = applied;
        Set<String> changed = changed(before.values(), next.values());
        if (changed.isEmpty()) {
            applied = next;
            return;
        }
        logRefused(next, changed);
        SettingsReview review = live.review(next.values(), changed, check);
        List<String> faults = review.faults().isEmpty() ? live.apply(next.values()) : review.faults();
        if (!faults.isEmpty()) {
            LOG.error(
                    "configuration version {} is invalid for this process, keeping version {}: {}",
                    next.version(),
                    before.version(),
                    String.join("; ", faults));
            return;
        }
        applied = next;
        Set<String> later = new TreeSet<>(review.known());
        later.removeAll(review.live());
        later.removeAll(review.overridden().keySet());
        LOG.info(
                "using configuration version {}, changed: {}{}",
                next.version(),
                new TreeSet<>(review.live()),
                later.isEmpty() ? "" : ", takes effect at the next start: " + later);
    }

    /** Only somebody who writes to Redis directly can store such values. They must not keep a process from running. */
    private static void logRefused(Configuration configuration, Set<String> keys) {
        configuration.values().forEach((key, value) -> {
            if (keys.contains(key) && Setting.keys().contains(key)) {
                SharedSettings.refusal(key, value)
                        .ifPresent(reason -> LOG.error(
                                "rejecting a value in configuration version {}: {}", configuration.version(), reason));
            }
        });
    }

    static Set<String> changed(Map<String, String> before, Map<String, String> after) {
        Set<String> keys = new HashSet<>(before.keySet());
        keys.addAll(after.keySet());
        keys.removeIf(key -> Objects.equals(before.get(key), after.get(key)));
        return keys;
    }
}
