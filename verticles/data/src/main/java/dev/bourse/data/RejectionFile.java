package dev.bourse.data;

import dev.bourse.files.record.RejectionListener;
import dev.bourse.platform.config.StartFailure;
import dev.bourse.platform.telemetry.RotatingLog;
import dev.bourse.platform.telemetry.Telemetry;
import dev.bourse.platform.time.Clock;
import io.vertx.core.Context;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Writes each rejected record as a line {@code time,feed,record,reason,"text"} to a rotating file, on its own thread.
 * If too many lines wait, a thread that reads a file waits too. On an event loop the line is dropped and counted. Safe
 * for all threads.
 */
final class RejectionFile implements AutoCloseable {
    private static final long FILE_BYTES = 64L << 20;
    private static final int KEPT_FILES = 5;

    private final @Nullable RotatingLog log;
    private final Clock clock;

    private RejectionFile(@Nullable RotatingLog log, Clock clock) {
        this.log = log;
        this.clock = clock;
    }

    /**
     * Opens the file for appending. Writes nothing if no file is configured. Blocks.
     *
     * @throws StartFailure if the file cannot be written
     */
    static RejectionFile open(RejectionOptions options, Clock clock, Telemetry telemetry) {
        Optional<Path> file = options.file();
        if (file.isEmpty()) {
            return new RejectionFile(null, clock);
        }
        try {
            RotatingLog log = new RotatingLog("rejects", file.get(), FILE_BYTES, KEPT_FILES, options.queue());
            telemetry.gauge(
                    "data.rejects.unwritten",
                    "Rejected records omitted from the rejects file because the queue was full or a write failed",
                    log::dropped);
            return new RejectionFile(log, clock);
        } catch (IOException unwritable) {
            throw new StartFailure(
                    file.get() + " cannot be written, choose another file with --data.rejects.file", unwritable);
        }
    }

    /** A listener that logs and writes the rejected records of a feed. */
    RejectionListener of(String feed) {
        RejectionLog logged = new RejectionLog(feed, clock);
        RotatingLog file = log;
        if (file == null) {
            return logged;
        }
        return rejection -> {
            logged.rejected(rejection);
            long now = clock.millis();
            RotatingLog.Line line = out -> rejection.appendCsv(out.append(Instant.ofEpochMilli(now))
                    .append(',')
                    .append(feed)
                    .append(','));
            if (Context.isOnEventLoopThread()) {
                file.offer(line);
            } else {
                file.put(line);
            }
        };
    }

    /** Writes the waiting lines and closes the file. Blocks. */
    @Override
    public void close() {
        if (log != null) {
            log.close();
        }
    }
}
