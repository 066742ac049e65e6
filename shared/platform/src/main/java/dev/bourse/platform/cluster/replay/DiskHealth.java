package dev.bourse.platform.cluster.replay;

import dev.bourse.platform.telemetry.Health;
import dev.bourse.platform.telemetry.Telemetry;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Supplier;

/** The readiness check and the metrics of {@code log.folder}. */
public final class DiskHealth {
    private DiskHealth() {}

    /** @param failure why the directory cannot be written. Must not block */
    public static void register(Telemetry telemetry, Path folder, Supplier<Optional<String>> failure) {
        telemetry
                .health()
                .ready(
                        "disk",
                        () -> failure.get()
                                .map(Health.Status::down)
                                .orElse(Health.Status.up("log.folder is writable")));
        telemetry.gauge(
                "store.writable",
                "1 if log.folder can be written, otherwise 0",
                () -> failure.get().isEmpty() ? 1 : 0);
        telemetry.gauge(
                "store.free.bytes",
                "Free space on the file system of log.folder",
                () -> folder.toFile().getUsableSpace());
        telemetry.gauge(
                "store.size.bytes",
                "Size of the file system of log.folder",
                () -> folder.toFile().getTotalSpace());
    }
}
