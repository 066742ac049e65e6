package dev.bourse.platform.cluster.registry;

import io.vertx.core.Context;
import io.vertx.core.Future;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Texts by key that all processes share. See {@link SharedMaps}. Safe for all threads. */
public interface SharedTexts {
    /** Stores nothing, for benchmarks and tests. */
    SharedTexts NONE = new SharedTexts() {
        @Override
        public Future<Void> follow(Listener listener) {
            return Future.succeededFuture();
        }

        @Override
        public Future<Optional<String>> get(String key) {
            return Future.succeededFuture(Optional.empty());
        }

        @Override
        public Future<String> replace(String key, @Nullable String expected, String text) {
            return Future.succeededFuture(text);
        }

        @Override
        public Future<Void> remove(String key) {
            return Future.succeededFuture();
        }
    };

    /** Receives changes one after the other, on any thread. */
    @FunctionalInterface
    interface Listener {
        /** @param text null if the key was removed */
        void changed(String key, @Nullable String text);
    }

    /** Reports all texts, and then each change. Completes when the present ones are reported. */
    Future<Void> follow(Listener listener);

    /** Reads the text of a key from the coordinator. It can be newer than the reported one. */
    Future<Optional<String>> get(String key);

    /**
     * Stores a text if the key has none or the expected one. Returns the text of the key once it is durable. A failed
     * call may be repeated.
     */
    Future<String> replace(String key, @Nullable String expected, String text);

    /** Stores a text unless the key has one, as {@link #replace} does. */
    default Future<String> putIfAbsent(String key, String text) {
        return replace(key, null, text);
    }

    /** The same texts, with answers and reports on a context. */
    default SharedTexts on(Context context) {
        return new TextsOnContext(this, context);
    }

    /** Removes the text of a key, if it has one. */
    Future<Void> remove(String key);
}
