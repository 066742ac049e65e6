package dev.bourse.platform.cluster.registry;

import dev.bourse.platform.bus.Retry;
import dev.bourse.platform.file.AtomicFiles;
import dev.bourse.platform.file.PrivateFiles;
import dev.bourse.platform.replica.MapChange;
import dev.bourse.platform.replica.Metadata;
import dev.bourse.platform.replica.StoreUnavailableException;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.WorkerExecutor;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.AbstractMap;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * The pipeline's small maps. Every process has a complete copy, so reads never wait. Changes are optimistic
 * transactions, and become visible once they are durable. Futures complete on the caller's context. Thread-safe.
 */
public final class SharedMaps {
    private static final Retry FAILOVER = new Retry(Duration.ofMillis(20), Duration.ofMillis(500), 12);
    private static final Retry FOREVER = new Retry(FAILOVER.first(), FAILOVER.max(), Integer.MAX_VALUE);

    private final Metadata copy;
    private final Function<List<MapChange>, Future<Boolean>> commit;
    private final Optional<Vertx> retries;
    private final LongSupplier losses;

    /**
     * @param commit applies changes if all their expected values match, and brings the copy up to date either way
     * @param retries for a {@code commit} that can fail with {@link StoreUnavailableException}
     */
    public SharedMaps(
            Metadata copy,
            Function<List<MapChange>, Future<Boolean>> commit,
            Optional<Vertx> retries,
            LongSupplier losses) {
        this.copy = copy;
        this.commit = commit;
        this.retries = retries;
        this.losses = losses;
    }

    /** Maps that are not stored. */
    public static SharedMaps inMemory() {
        Metadata copy = new Metadata();
        return new SharedMaps(
                copy, changes -> Future.succeededFuture(copy.applyIfAllowed(changes)), Optional.empty(), () -> 0);
    }

    /** The maps of a standalone process, with one file each. Blocks. */
    public static SharedMaps inFolder(Vertx vertx, Path folder) throws IOException {
        Metadata copy = new Metadata();
        List<DiskMap> files = new ArrayList<>();
        for (MapType<?, ?> type : MapType.ALL) {
            files.add(new DiskMap(type, PrivateFiles.folder(folder).resolve(type.name() + ".map")));
            copy.apply(files.getLast().entries());
        }
        AtomicFiles.force(folder);
        WorkerExecutor oneThread = vertx.createSharedWorkerExecutor("maps", 1);
        return new SharedMaps(
                copy,
                changes -> oneThread.executeBlocking(() -> write(files, copy, changes), false),
                Optional.empty(),
                () -> 0);
    }

    private static boolean write(List<DiskMap> files, Metadata copy, List<MapChange> changes) throws IOException {
        if (copy.allows(changes)) {
            for (DiskMap file : files) {
                file.write(changes);
            }
        }
        return copy.applyIfAllowed(changes);
    }

    /** How often an operator has accepted a loss of pipeline data. */
    public long losses() {
        return losses.getAsLong();
    }

    /** Reads the local copy. */
    public <K, V> Optional<V> get(MapType<K, V> map, K key) {
        return map.values().decode(copy.get(map.name(), map.keys().encode(key)));
    }

    /** A snapshot of the local copy. */
    public <K, V> Map<K, V> entries(MapType<K, V> map) {
        Map<K, V> entries = new LinkedHashMap<>();
        copy.entries(map.name())
                .forEach((key, value) -> entries.put(
                        map.keys().parse().apply(key), map.values().parse().apply(value)));
        return entries;
    }

    /** A step of a {@link #transact transaction} that sets an entry, or removes it if the value is null. */
    public <K, V> MapChange set(MapType<K, V> map, K key, @Nullable V value) {
        return copy.change(map.name(), map.keys().encode(key), map.values().encode(value));
    }

    /**
     * Commits the changes that {@code transaction} derives from the local copy. It runs again if another process has
     * changed one of those entries, or if the outcome is unknown. Fails with {@link StoreUnavailableException} if the
     * cluster stays unavailable for longer than a failover.
     */
    public Future<Void> transact(Supplier<List<MapChange>> transaction) {
        return retry(FAILOVER, () -> attempt(transaction));
    }

    /** Replaces an entry in a {@link #transact transaction}, and returns its new value. */
    public <K, V> Future<Optional<V>> update(MapType<K, V> map, K key, UnaryOperator<Optional<V>> change) {
        List<Optional<V>> attempts = new ArrayList<>();
        return transact(() -> {
                    attempts.add(change.apply(get(map, key)));
                    return List.of(set(map, key, attempts.getLast().orElse(null)));
                })
                .map(committed -> attempts.getLast());
    }

    /** Reads an entry from the coordinator, which can be ahead of the local copy. */
    public <K, V> Future<Optional<V>> read(MapType<K, V> map, K key) {
        return update(map, key, UnaryOperator.identity());
    }

    /** Sets an entry unless it exists, and returns its value. Waits for as long as the cluster is unavailable. */
    public <K, V> Future<V> initialize(MapType<K, V> map, K key, V value) {
        return untilAvailable(() -> update(map, key, found -> found.or(() -> Optional.of(value))))
                .map(Optional::orElseThrow);
    }

    /** Completes when the local copy has every change that was committed before this call. */
    public Future<Void> sync() {
        return transact(List::of);
    }

    /** Retries an operation for as long as the cluster is unavailable. */
    public <T> Future<T> untilAvailable(Supplier<Future<T>> operation) {
        return retry(FOREVER, operation);
    }

    /** A view whose {@code put} blocks until the entry is durable. Its entry set is a snapshot. */
    public <K, V> Map<K, V> blocking(MapType<K, V> map) {
        return new AbstractMap<>() {
            @Override
            public Set<Map.Entry<K, V>> entrySet() {
                return Collections.unmodifiableMap(entries(map)).entrySet();
            }

            @Override
            public @Nullable V get(Object key) {
                return SharedMaps.this.get(map, map.keys().type().cast(key)).orElse(null);
            }

            @Override
            public @Nullable V put(K key, V value) {
                V before = get(key);
                untilAvailable(() -> update(map, key, found -> Optional.of(value)))
                        .toCompletionStage()
                        .toCompletableFuture()
                        .join();
                return before;
            }
        };
    }

    /** A view for code that needs only one map of strings. */
    public SharedTexts texts(MapType<String, String> map) {
        return new SharedTexts() {
            @Override
            public Future<Void> follow(SharedTexts.Listener listener) {
                copy.follow(
                        map.name(),
                        change -> listener.changed(
                                change.key(),
                                map.values().decode(change.value()).orElse(null)));
                return Future.succeededFuture();
            }

            @Override
            public Future<Optional<String>> get(String key) {
                return read(map, key);
            }

            @Override
            public Future<String> replace(String key, @Nullable String expected, String text) {
                return update(
                                map,
                                key,
                                found -> found.filter(present -> !present.equals(expected))
                                        .or(() -> Optional.of(text)))
                        .map(Optional::orElseThrow);
            }

            @Override
            public Future<Void> remove(String key) {
                return update(map, key, found -> Optional.empty()).mapEmpty();
            }
        };
    }

    void follow(MapType<?, ?> map, Consumer<MapChange> listener) {
        copy.follow(map.name(), listener);
    }

    private Future<Void> attempt(Supplier<List<MapChange>> transaction) {
        return Future.succeededFuture()
                .compose(now -> commit.apply(copy.atomically(transaction)))
                .compose(committed -> committed ? Future.succeededFuture() : attempt(transaction));
    }

    private <T> Future<T> retry(Retry policy, Supplier<Future<T>> operation) {
        return retries.map(vertx -> policy.call(vertx, StoreUnavailableException.class::isInstance, operation))
                .orElseGet(operation);
    }
}
