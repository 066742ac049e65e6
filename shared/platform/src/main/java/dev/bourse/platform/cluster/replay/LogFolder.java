package dev.bourse.platform.cluster.replay;

import dev.bourse.platform.cluster.registry.MapType;
import dev.bourse.platform.cluster.registry.SharedMaps;
import dev.bourse.platform.config.Settings;
import dev.bourse.platform.config.StartFailure;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.slf4j.LoggerFactory;

/**
 * The folder in which the analysis is stored. It records the settings that its content depends on, so that a restart
 * with a forgotten option fails instead of destroying the state.
 */
public final class LogFolder {
    /** The setting that names the folder. */
    public static final String KEY = "log.folder";

    /** The default of {@code ./bourse run} with an external feed. A cluster has another file layout. */
    public static final Path STANDALONE = Path.of("data", "analysis");

    private final Vertx vertx;
    private final SharedMaps maps;
    private final Optional<Path> folder;

    /** If the settings name no folder, nothing is recorded or checked. */
    public LogFolder(Vertx vertx, SharedMaps maps, Settings settings) {
        this.maps = maps;
        this.vertx = vertx;
        folder = settings.text(KEY).map(Path::of);
    }

    /** The default of cluster members. Clusters with different names must not share their files. */
    public static Path ofCluster(Settings settings) {
        String suffix = settings.text("cluster.name")
                .map(name -> "-" + URLEncoder.encode(name, StandardCharsets.UTF_8))
                .orElse("");
        return Path.of("data", "cluster" + suffix);
    }

    /** Records a setting on first use. Fails with a {@link StartFailure} if the folder has another value. */
    public Future<Void> require(String key, String value) {
        if (folder.isEmpty()) {
            return Future.succeededFuture();
        }
        // Release 0.4.0 recorded each setting in a file.
        Path file = folder.get().resolve(key);
        return vertx.executeBlocking(
                        () -> Files.exists(file) ? Files.readString(file).strip() : value)
                .compose(initial -> maps.initialize(MapType.SETTINGS, key, initial))
                .compose(stored -> stored.equals(value)
                        ? Future.succeededFuture()
                        : Future.failedFuture(
                                new StartFailure(key + ": is " + value + ", but the pipeline state in " + folder.get()
                                        + " was computed with " + stored + ". Use the original --" + key
                                        + ". To start over, stop all processes and delete that directory, or choose"
                                        + " another --log.folder")));
    }

    /** Records a setting that an operator has changed at runtime. */
    public void change(String key, String value) {
        if (folder.isPresent()) {
            maps.untilAvailable(() -> maps.update(MapType.SETTINGS, key, stored -> Optional.of(value)))
                    .onFailure(failure ->
                            LoggerFactory.getLogger(LogFolder.class).error("cannot record {}", key, failure));
        }
    }
}
