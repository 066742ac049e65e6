package dev.bourse.platform.redis;

import dev.bourse.platform.file.PrivateFiles;
import dev.bourse.platform.redis.merge.StampedValues;
import dev.bourse.platform.telemetry.Telemetry;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Everything that a process has seen of a {@link DurableHash}, in memory and in a file. Only a later change or a
 * restore takes a value away. Processes can share the file. Thread-safe.
 */
public final class LocalCopy {
    private static final Logger LOG = LoggerFactory.getLogger(LocalCopy.class);

    private final DurableHash hash;
    private final Path file;
    private final AtomicBoolean outdated = new AtomicBoolean();
    private volatile Optional<StampedValues> content;
    private Optional<StampedValues> saved;
    private boolean unwritable;

    /** Loads the file. Blocks. */
    public LocalCopy(DurableHash hash, Path file) {
        this.hash = hash;
        this.file = file;
        this.saved = read(hash, file);
        this.content = saved;
    }

    /** The content of a file, or empty if it is missing or damaged. Blocks. */
    public static Optional<StampedValues> read(DurableHash hash, Path file) {
        try {
            return Files.exists(file)
                    ? Optional.of(hash.decode(new JsonObject(Files.readString(file))))
                    : Optional.empty();
        } catch (IOException | RuntimeException damaged) {
            LOG.error("ignoring the unreadable copy of the {} in {}: {}", hash, file, damaged.toString());
            return Optional.empty();
        }
    }

    public StampedValues content() {
        return content.orElse(StampedValues.EMPTY);
    }

    /** Whether there was a file, or Redis has been read. */
    public boolean isKnown() {
        return content.isPresent();
    }

    public Path file() {
        return file;
    }

    /** Merges what was read from Redis, and returns the result. The next call retries a failed write. Blocks. */
    public synchronized StampedValues update(StampedValues stored) {
        StampedValues merged = content().merge(stored);
        try {
            if (!saved.equals(Optional.of(merged))) {
                StampedValues shared = read(hash, file).orElse(merged).merge(merged);
                PrivateFiles.replace(file, DurableHash.encode(shared).encodePrettily());
                saved = Optional.of(merged);
                unwritable = false;
            }
        } catch (IOException | RuntimeException failure) {
            if (!unwritable) {
                LOG.warn("cannot write the copy of the {} to {}, retrying: {}", hash, file, failure.toString());
            }
            unwritable = true;
        }
        content = Optional.of(merged);
        return merged;
    }

    /** Raises or clears the alert, with one log line for each transition. */
    public void report(boolean isOutdated, List<String> affected) {
        boolean wasOutdated = outdated.getAndSet(isOutdated);
        if (isOutdated && !wasOutdated) {
            LOG.error(
                    "Redis is empty or outdated, keeping the local {}. Run './bourse config refill'. Affected: {}",
                    hash,
                    affected);
        } else if (wasOutdated && !isOutdated) {
            LOG.info("Redis has the latest {} again", hash);
        }
    }

    public boolean isOutdated() {
        return outdated.get();
    }

    /** Exports the alert's metric. */
    public void measure(Telemetry telemetry) {
        telemetry.gauge(
                "redis.outdated",
                "1 if Redis has lost settings, engines or payloads that this process knows",
                () -> outdated.get() ? 1 : 0,
                "content",
                hash.toString());
    }
}
