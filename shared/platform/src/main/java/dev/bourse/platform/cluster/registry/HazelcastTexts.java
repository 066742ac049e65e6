package dev.bourse.platform.cluster.registry;

import com.hazelcast.map.EntryProcessor;
import com.hazelcast.map.IMap;
import dev.bourse.platform.cluster.member.ClusterRetry;
import dev.bourse.platform.cluster.member.MapMirror;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Texts in a Hazelcast map. */
public final class HazelcastTexts implements SharedTexts {
    private static final long CHECK_MILLIS = 2_000;

    /**
     * Events can be lost silently if a member dies. So the map is loaded again after this many checks, or if its size
     * differs.
     */
    private static final int RELOAD_CHECKS = 30;

    private final Vertx vertx;
    private final IMap<String, String> map;

    public HazelcastTexts(Vertx vertx, IMap<String, String> map) {
        this.vertx = vertx;
        this.map = map;
    }

    @Override
    public Future<Void> follow(Listener listener) {
        MapMirror<String, String> mirror =
                new MapMirror<>(vertx, map, (key, before, after) -> listener.changed(key, after));
        return mirror.start().onSuccess(loaded -> check(mirror, 1));
    }

    @Override
    public Future<Optional<String>> get(String key) {
        return ClusterRetry.call(vertx, vertx.getOrCreateContext(), () -> map.getAsync(key))
                .map(Optional::ofNullable);
    }

    @Override
    public Future<String> replace(String key, @Nullable String expected, String text) {
        return ClusterRetry.call(
                vertx, vertx.getOrCreateContext(), () -> map.submitToKey(key, new ReplaceText(expected, text)));
    }

    @Override
    public Future<Void> remove(String key) {
        return ClusterRetry.call(vertx, vertx.getOrCreateContext(), () -> map.deleteAsync(key))
                .mapEmpty();
    }

    private void check(MapMirror<String, String> mirror, long number) {
        vertx.setTimer(
                CHECK_MILLIS,
                due -> vertx.executeBlocking(map::size, false)
                        .compose(size -> size != mirror.entries().size() || number % RELOAD_CHECKS == 0
                                ? mirror.reload()
                                : Future.succeededFuture())
                        .onComplete(checked -> check(mirror, number + 1)));
    }

    /** Always writes, because an earlier attempt may not have reached the backup. */
    private record ReplaceText(@Nullable String expected, String text)
            implements EntryProcessor<String, String, String> {
        @Override
        public String process(Map.Entry<String, String> entry) {
            String before = entry.getValue();
            String after = before == null || before.equals(expected) ? text : before;
            entry.setValue(after);
            return after;
        }
    }
}
