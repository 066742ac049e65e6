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
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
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
    private final LocalCopy scans;
    private final Predicate<String> isJavaEngine;
    private final Set<EngineVersion> downloading = new HashSet<>();
    private final Set<String> warnings = new HashSet<>();
    private Optional<Set<EngineVersion>> retained = Optional.empty();
    private volatile boolean stopped;

    private RegistryCopy(Vertx vertx, RedisLink redis, PayloadFolder folder, Predicate<String> isJavaEngine) {
        this.vertx = vertx;
        this.redis = redis;
        this.registry = new EngineRegistry(vertx, redis);
        this.folder = folder;
        this.copy = new LocalCopy(DurableHash.ENGINES, folder.list(DurableHash.ENGINES));
        this.scans = new LocalCopy(DurableHash.SCANS, folder.list(DurableHash.SCANS));
        this.isJavaEngine = isJavaEngine;
    }

    /**
     * Loads the copy, and offers it for refills from then on.
     *
     * @param isJavaEngine tests for the IDs that no scan may take
     */
    public static Future<RegistryCopy> open(
            Vertx vertx,
            RedisAddress address,
            RedisLink redis,
            PayloadFolder folder,
            Predicate<String> isJavaEngine,
            Telemetry telemetry) {
        return vertx.executeBlocking(() -> new RegistryCopy(vertx, redis, folder, isJavaEngine), false)
                .onSuccess(opened -> {
                    opened.copy.measure(telemetry);
                    DurableHash.ENGINES.copies().subscribe(vertx, address, opened::respond);
                    opened.scans.measure(telemetry);
                    DurableHash.SCANS.copies().subscribe(vertx, address, opened::offerScans);
                });
    }

    /** The engines by ID, or empty if this process has never read the registry. */
    public Optional<Map<String, RegistryEntry>> entries() {
        Map<String, RegistryEntry> entries = RegistryEntry.all(copy.content());
        effectiveScans().forEach(scan -> entries.put(scan.id(), scan.entry()));
        return copy.isKnown() ? Optional.of(entries) : Optional.empty();
    }

    private Stream<StoredScan> effectiveScans() {
        return StoredScan.effective(scans.content(), RegistryEntry.all(copy.content())).values().stream()
                .filter(scan -> !isJavaEngine.test(scan.id()));
    }

    /** The versions whose payloads belong in the folder. */
    private Set<EngineVersion> needed() {
        return Stream.concat(
                        RegistryEntry.versions(copy.content()).stream(),
                        effectiveScans().map(StoredScan::entry).flatMap(EngineRegistry::versions))
                .collect(Collectors.toSet());
    }

    /** The time of the latest change in this copy. */
    public long lastChange() {
        return Math.max(copy.content().lastChange(), scans.content().lastChange());
    }

    /** Whether Redis lacked a part of this copy at the last refresh. */
    public boolean isAheadOfRedis() {
        return copy.isOutdated() || scans.isOutdated();
    }

    /** Merges the registry in Redis into the copy, and reports whether Redis has lost anything. */
    public Future<?> refresh() {
        if (stopped) {
            return Future.succeededFuture();
        }
        // Scans come first, so that an engine which the administrator replaces meanwhile is never absent from both.
        return refreshScans()
                .compose(done -> DurableHash.ENGINES.read(redis::send))
                .compose(stored ->
                        vertx.executeBlocking(() -> copy.update(stored), false).compose(known -> check(known, stored)))
                .onFailure(failure -> warn("cannot refresh the engine registry", failure));
    }

    private Future<?> refreshScans() {
        return DurableHash.SCANS
                .read(redis::send)
                .compose(stored -> vertx.executeBlocking(() -> scans.update(stored), false)
                        .onSuccess(known -> scans.report(!known.equals(stored), known.differences(stored))))
                .recover(failure -> {
                    if (!String.valueOf(failure.getMessage()).startsWith("NOPERM")) {
                        return Future.failedFuture(failure);
                    }
                    warn("cannot read the deployed scans, update the Redis user from users.conf", failure);
                    return Future.succeededFuture();
                });
    }

    private void offerScans(JsonObject request) {
        redis.connected(Duration.ofSeconds(2))
                .compose(connected ->
                        DurableHash.SCANS.copies().respond(redis, request, DurableHash.encode(scans.content())))
                .onFailure(failure -> warn("cannot send the scan copy to Redis", failure));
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
                    Set<EngineVersion> needed = needed();
                    for (EngineVersion version : needed) {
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
                    return outdated || scans.isOutdated() || retained.equals(Optional.of(needed))
                            ? Future.succeededFuture()
                            : folder.retain(needed).onSuccess(deleted -> retained = Optional.of(needed));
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
        return vertx.executeBlocking(() -> needed().stream().filter(folder::has).toList(), false);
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
        if (redis.isConnected() && warnings.add(warning)) {
            LOG.warn("classification: {}", warning);
        }
    }
}
