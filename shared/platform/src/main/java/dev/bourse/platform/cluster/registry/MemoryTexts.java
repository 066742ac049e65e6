package dev.bourse.platform.cluster.registry;

import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The texts of a process without a cluster. Safe for all threads. */
public final class MemoryTexts implements SharedTexts {
    private final Map<String, String> texts = new LinkedHashMap<>();
    private final List<Listener> listeners = new ArrayList<>();

    @Override
    public synchronized Future<Void> follow(Listener listener) {
        texts.forEach(listener::changed);
        listeners.add(listener);
        return Future.succeededFuture();
    }

    @Override
    public synchronized Future<Optional<String>> get(String key) {
        return Future.succeededFuture(Optional.ofNullable(texts.get(key)));
    }

    @Override
    public synchronized Future<String> replace(String key, @Nullable String expected, String text) {
        String present = texts.get(key);
        if (present != null && !present.equals(expected)) {
            return Future.succeededFuture(present);
        }
        texts.put(key, text);
        listeners.forEach(listener -> listener.changed(key, text));
        return Future.succeededFuture(text);
    }

    @Override
    public synchronized Future<Void> remove(String key) {
        if (texts.remove(key) != null) {
            listeners.forEach(listener -> listener.changed(key, null));
        }
        return Future.succeededFuture();
    }
}
