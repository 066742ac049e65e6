package dev.bourse.platform.cluster;

import com.hazelcast.core.LifecycleEvent;
import com.hazelcast.map.IMap;
import dev.bourse.platform.cluster.member.MapMirror;
import dev.bourse.platform.cluster.registry.DiskMap;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Copies a small map of the cluster to a file of this member, change by change. Safe for all threads. */
final class CopiedMap {
    private static final Logger LOG = LoggerFactory.getLogger(CopiedMap.class);

    private static final long RETRY_MILLIS = 1_000;

    private final Vertx vertx;
    private final Set<Path> behind;
    private final MapMirror<Object, Object> mirror;
    private final Path path;
    private @Nullable DiskMap file;

    /** While the file lacks changes, a time before the first missing one. Otherwise null. */
    private @Nullable FileTime completeUntil;

    private CopiedMap(Vertx vertx, IMap<Object, Object> map, Path path, Set<Path> behind) {
        this.vertx = vertx;
        this.behind = behind;
        this.path = path;
        mirror = new MapMirror<>(vertx, map, (key, before, after) -> changed(key, after));
    }

    /** Completes when the file has the whole map. Until then, it stays as it was. */
    static Future<Void> start(Node node, String name, Path path, Set<Path> behind) {
        CopiedMap copy = new CopiedMap(node.vertx(), node.hazelcast().getMap(name), path, behind);
        node.hazelcast().getLifecycleService().addLifecycleListener(event -> {
            if (event.getState() == LifecycleEvent.LifecycleState.MERGED) {
                copy.mirror
                        .reload()
                        .onFailure(failure -> LOG.error("cannot copy {} after a cluster merge", name, failure));
            }
        });
        return copy.mirror
                .start()
                .compose(loaded -> node.vertx()
                        .executeBlocking(
                                () -> {
                                    copy.writeAll();
                                    return null;
                                },
                                false));
    }

    private synchronized void writeAll() throws IOException {
        file = new DiskMap(path, mirror.entries());
    }

    private synchronized void changed(Object key, @Nullable Object value) {
        if (file == null) {
            return;
        }
        try {
            if (value == null) {
                file.delete(key);
            } else {
                file.store(key, value);
            }
        } catch (UncheckedIOException failure) {
            if (behind.add(path)) {
                LOG.error("cannot write to {}, retrying", path, failure);
                retryLater(file);
            }
        }
        if (behind.contains(path)) {
            backdate();
        }
    }

    /** Sets the file's time back while it lacks changes, because the next cluster loads the newest file. */
    private void backdate() {
        try {
            if (completeUntil == null) {
                completeUntil =
                        FileTime.fromMillis(Files.getLastModifiedTime(path).toMillis() - RETRY_MILLIS);
            }
            Files.setLastModifiedTime(path, completeUntil);
        } catch (IOException failure) {
            LOG.warn("cannot mark {} as incomplete: {}", path, failure.toString());
        }
    }

    private void retryLater(DiskMap incomplete) {
        vertx.timer(RETRY_MILLIS)
                .onSuccess(due -> vertx.executeBlocking(() -> rewrite(incomplete), false)
                        .onFailure(still -> retryLater(incomplete)));
    }

    private synchronized boolean rewrite(DiskMap incomplete) throws IOException {
        incomplete.rewrite();
        completeUntil = null;
        return behind.remove(path);
    }
}
