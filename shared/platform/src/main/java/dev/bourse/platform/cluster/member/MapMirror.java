package dev.bourse.platform.cluster.member;

import com.hazelcast.core.EntryEvent;
import com.hazelcast.core.OperationTimeoutException;
import com.hazelcast.map.IMap;
import com.hazelcast.map.listener.EntryAddedListener;
import com.hazelcast.map.listener.EntryRemovedListener;
import com.hazelcast.map.listener.EntryUpdatedListener;
import com.hazelcast.map.listener.MapListener;
import dev.bourse.platform.bus.Retry;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/**
 * A local copy of a small Hazelcast map, so that reads never wait. It loads the map once and then follows its events.
 * {@link #reload} corrects the copy if events may have been lost, such as after a split. Safe for all threads.
 */
public final class MapMirror<K, V> {
    private static final Retry RETRY = new Retry(Duration.ofMillis(100), Duration.ofMillis(100), 3);

    private final Vertx vertx;
    private final IMap<K, V> map;
    private final Listener<K, V> listener;
    private final Map<K, V> entries = new ConcurrentHashMap<>();
    /** Allows one load at a time, because events during a load are newer than the loaded entries. */
    private final ReentrantLock loading = new ReentrantLock();

    private @Nullable Set<K> changedWhileLoading;

    /** Called for each change of the copy, one after the other, on the thread that makes the change. */
    @FunctionalInterface
    public interface Listener<K, V> {
        /** An entry has changed. A null value means that it did not exist before, or does not any more. */
        void changed(K key, @Nullable V before, @Nullable V after);
    }

    public MapMirror(Vertx vertx, IMap<K, V> map, Listener<K, V> listener) {
        this.vertx = vertx;
        this.map = map;
        this.listener = listener;
    }

    /** Starts to follow the map. Completes when the copy is complete. */
    public Future<Void> start() {
        // A retry may register a second listener, whose duplicate events change nothing.
        return withRetries(() -> {
            map.addEntryListener(new Events(), true);
            load();
        });
    }

    /** Loads the map again. Completes when the copy is complete. */
    public Future<Void> reload() {
        return withRetries(this::load);
    }

    /** A live view of the copy. */
    public Map<K, V> entries() {
        return entries;
    }

    /** Hazelcast does not resend a request that was lost with its connection, but lets it time out. */
    private Future<Void> withRetries(Runnable request) {
        return RETRY.call(
                        vertx,
                        OperationTimeoutException.class::isInstance,
                        () -> vertx.executeBlocking(Executors.callable(request), false))
                .mapEmpty();
    }

    private void load() {
        loading.lock();
        try {
            loadLocked();
        } finally {
            loading.unlock();
        }
    }

    private void loadLocked() {
        synchronized (this) {
            changedWhileLoading = new HashSet<>();
        }
        Map<K, V> loaded = new HashMap<>();
        map.entrySet().forEach(entry -> loaded.put(entry.getKey(), entry.getValue()));
        synchronized (this) {
            // Events during the load are newer than the loaded entries.
            Set<K> changed = changedWhileLoading == null ? Set.of() : changedWhileLoading;
            changedWhileLoading = null;
            Set<K> keys = new HashSet<>(entries.keySet());
            keys.addAll(loaded.keySet());
            keys.stream().filter(key -> !changed.contains(key)).forEach(key -> put(key, loaded.get(key)));
        }
    }

    private synchronized void onEvent(K key, @Nullable V value) {
        if (changedWhileLoading != null) {
            changedWhileLoading.add(key);
        }
        put(key, value);
    }

    private void put(K key, @Nullable V value) {
        @Nullable V before = value == null ? entries.remove(key) : entries.put(key, value);
        if (before == null ? value != null : !before.equals(value)) {
            listener.changed(key, before, value);
        }
    }

    private final class Events
            implements MapListener, EntryAddedListener<K, V>, EntryUpdatedListener<K, V>, EntryRemovedListener<K, V> {
        @Override
        public void entryAdded(EntryEvent<K, V> event) {
            onEvent(event.getKey(), event.getValue());
        }

        @Override
        public void entryUpdated(EntryEvent<K, V> event) {
            onEvent(event.getKey(), event.getValue());
        }

        @Override
        public void entryRemoved(EntryEvent<K, V> event) {
            onEvent(event.getKey(), null);
        }
    }
}
