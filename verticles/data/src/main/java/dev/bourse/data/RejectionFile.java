package dev.bourse.data;

import dev.bourse.files.record.RejectionListener;
import dev.bourse.platform.config.StartFailure;
import dev.bourse.platform.telemetry.RotatingLog;
import dev.bourse.platform.telemetry.Telemetry;
import io.vertx.core.Context;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Optional;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Writes each rejected record as a line {@code time,feed,record,reason,"text"} to a rotating file, on its own thread.
 * If too many lines wait, a thread that reads a file waits too. On an event loop the line is dropped and counted. Safe
 * for all threads.
 */
final class RejectionFile implements AutoCloseable {
    private final @Nullable RotatingLog log;
    private final LongSupplier clockMillis;

    private RejectionFile(@Nullable RotatingLog log, LongSupplier clockMillis) {
        this.log = log;
        this.clockMillis = clockMillis;
    }

    /**
     * Opens the file for appending. Writes nothing if no file is configured. Blocks.
     *
     * @throws StartFailure if the file cannot be written
     */
    static RejectionFile open(RejectionOptions options, LongSupplier clockMillis, Telemetry telemetry) {
        Optional<Path> file = options.file();
        if (file.isEmpty()) {
            return new RejectionFile(null, clockMillis);
        }
        try {
            RotatingLog log = new RotatingLog("rejects", file.get(), options.bytes(), options.kept(), options.queue());
            telemetry.gauge(
                    "data.rejects.unwritten",
                    "Rejected records missing from the file because too many waited or writing failed",
                    log::dropped);
            return new RejectionFile(log, clockMillis);
        } catch (IOException unwritable) {
            throw new StartFailure(
                    file.get() + " cannot be written, set another file with --data.rejects.file", unwritable);
        }
    }

    /** A listener that logs and writes the rejected records of a feed. */
    RejectionListener of(String feed) {
        RejectionLog logged = new RejectionLog(feed, clockMillis);
        RotatingLog file = log;
        if (file == null) {
            return logged;
        }
        return rejection -> {
            logged.rejected(rejection);
            long now = clockMillis.getAsLong();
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
