package dev.bourse.platform.cluster.registry;

import io.vertx.core.Context;
import io.vertx.core.Future;
import java.util.Optional;
import java.util.concurrent.RejectedExecutionException;
import org.jspecify.annotations.Nullable;

/** Shared texts that answer and report on one context, which can belong to another Vert.x than the cluster's. */
record TextsOnContext(SharedTexts texts, Context context) implements SharedTexts {
    @Override
    public Future<Void> follow(Listener listener) {
        return onContext(texts.follow((key, text) -> {
            try {
                context.runOnContext(now -> listener.changed(key, text));
            } catch (RejectedExecutionException closed) {
                // The cluster outlives the context.
                return;
            }
        }));
    }

    @Override
    public Future<Optional<String>> get(String key) {
        return onContext(texts.get(key));
    }

    @Override
    public Future<String> replace(String key, @Nullable String expected, String text) {
        return onContext(texts.replace(key, expected, text));
    }

    @Override
    public Future<Void> remove(String key) {
        return onContext(texts.remove(key));
    }

    private <T> Future<T> onContext(Future<T> future) {
        return Future.fromCompletionStage(future.toCompletionStage(), context);
    }
}
