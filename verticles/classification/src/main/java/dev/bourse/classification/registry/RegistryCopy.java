package dev.bourse.classification.registry;

import dev.bourse.classification.partition.EngineVersion;
import dev.bourse.platform.redis.DurableHash;
import dev.bourse.platform.redis.LocalCopy;
import dev.bourse.platform.redis.RedisAddress;
import dev.bourse.platform.redis.RedisLink;
import dev.bourse.platform.redis.merge.StampedValues;
import dev.bourse.platform.telemetry.Telemetry;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A classification process's copy of the engine registry. It includes the payloads of engines that run elsewhere, so
 * that any process can take over an engine without Redis, or refill Redis. Used on one context.
 */
public final class RegistryCopy {
    private static final Logger LOG = LoggerFactory.getLogger(RegistryCopy.class);
    private static final long RETRY_MILLIS = 10_000;

    private final String holder = UUID.randomUUID().toString();
    private final Vertx vertx;
    private final RedisLink redis;
    private final EngineRegistry registry;
    private final PayloadFolder folder;
    private final LocalCopy copy;
    private final Set<EngineVersion> downloading = new HashSet<>();
    private Optional<StampedValues> retained = Optional.empty();
    private String lastWarning = "";
    private volatile boolean stopped;

    private RegistryCopy(Vertx vertx, RedisLink redis, PayloadFolder folder) {
        this.vertx = vertx;
        this.redis = redis;
        this.registry = new EngineRegistry(vertx, redis);
        this.folder = folder;
        this.copy = new LocalCopy(DurableHash.ENGINES, folder.list());
    }

    /** Loads the copy, and offers it for refills from then on. */
    public static Future<RegistryCopy> open(
            Vertx vertx, RedisAddress address, RedisLink redis, PayloadFolder folder, Telemetry telemetry) {
        return vertx.executeBlocking(() -> new RegistryCopy(vertx, redis, folder), false)
                .onSuccess(opened -> {
                    opened.copy.measure(telemetry);
                    DurableHash.ENGINES.copies().subscribe(vertx, address, opened::respond);
                });
    }

    /** The engines by ID, or empty if this process has never read the registry. */
    public Optional<Map<String, RegistryEntry>> entries() {
        return copy.isKnown() ? Optional.of(RegistryEntry.all(copy.content())) : Optional.empty();
    }

    /** The time of the latest change in this copy. */
    public long lastChange() {
        return copy.content().lastChange();
    }

    /** Whether Redis lacked a part of this copy at the last refresh. */
    public boolean isAheadOfRedis() {
        return copy.isOutdated();
    }

    /** Merges the registry in Redis into the copy, and reports whether Redis has lost anything. */
    public Future<?> refresh() {
        if (stopped) {
            return Future.succeededFuture();
        }
        return DurableHash.ENGINES
                .read(redis::send)
                .compose(stored ->
                        vertx.executeBlocking(() -> copy.update(stored), false).compose(known -> check(known, stored)))
                .onFailure(failure -> warn("cannot refresh the engine registry", failure));
    }

    /** Stops refreshing, so that no blocking work starts while Vert.x closes. Thread-safe. */
    public void stop() {
        stopped = true;
    }

    private Future<Void> check(StampedValues known, StampedValues stored) {
        List<EngineVersion> versions = RegistryEntry.versions(known);
        Future<List<EngineVersion>> held = held();
        Future<List<EngineVersion>> incomplete = registry.incomplete(versions)
                .onFailure(failure -> warn("cannot check the payloads in Redis", failure))
                .otherwise(List.of());
        // A concurrent change may have deleted a payload on purpose, so the registry is read again.
        return Future.all(held, incomplete)
                .compose(both -> DurableHash.ENGINES.read(redis::send))
                .compose(again -> {
                    if (!again.equals(stored)) {
                        return Future.succeededFuture();
                    }
                    List<String> lost = new ArrayList<>(known.differences(stored));
                    for (EngineVersion version : versions) {
                        boolean isHeld = held.result().contains(version);
                        boolean isLost = incomplete.result().contains(version);
                        if (isLost && (isHeld || RegistryEntry.isCurrent(known, version))) {
                            lost.add("the payload of " + version);
                        } else if (!isLost && !isHeld) {
                            download(version);
                        }
                    }
                    boolean outdated = !known.equals(stored) || !lost.isEmpty();
                    copy.report(outdated, lost);
                    return outdated || retained.equals(Optional.of(known))
                            ? Future.succeededFuture()
                            : folder.retain(Set.copyOf(versions)).onSuccess(deleted -> retained = Optional.of(known));
                });
    }

    private void download(EngineVersion version) {
        if (downloading.add(version)) {
            folder.get(version, registry, percent -> {})
                    .onSuccess(file -> downloading.remove(version))
                    .onFailure(failure -> {
                        warn("cannot keep a local copy of " + version, failure);
                        vertx.setTimer(RETRY_MILLIS, due -> downloading.remove(version));
                    });
        }
    }

    private Future<List<EngineVersion>> held() {
        return vertx.executeBlocking(
                () -> RegistryEntry.versions(copy.content()).stream()
                        .filter(folder::has)
                        .toList(),
                false);
    }

    /** A request asks either all processes for their copies, or one holder for a payload chunk. */
    private void respond(JsonObject request) {
        if (request.getString("holder", holder).equals(holder)) {
            redis.connected(Duration.ofSeconds(2))
                    .compose(connected -> held())
                    .compose(held -> response(request, held))
                    .compose(response -> DurableHash.ENGINES.copies().respond(redis, request, response))
                    .onFailure(failure -> warn("cannot send the engine copy to Redis", failure));
        }
    }

    private Future<JsonObject> response(JsonObject request, List<EngineVersion> held) {
        List<String> keys = held.stream().map(EngineRegistry::key).toList();
        int wanted = keys.indexOf(request.getString("payload", ""));
        return wanted >= 0
                ? folder.chunk(held.get(wanted), request.getLong("offset")).map(chunk -> JsonObject.of("chunk", chunk))
                : Future.succeededFuture(
                        DurableHash.encode(copy.content()).put("holder", holder).put("payloads", keys));
    }

    /** The link reports its own outages. */
    private void warn(String action, Throwable failure) {
        String warning = action + ": " + failure.getMessage();
        if (redis.isConnected() && !warning.equals(lastWarning)) {
            lastWarning = warning;
            LOG.warn("classification: {}", warning);
        }
    }
}
