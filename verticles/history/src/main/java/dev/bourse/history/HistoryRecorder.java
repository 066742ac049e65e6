package dev.bourse.history;

import io.vertx.core.Future;

/** Writes one source's rows to the history. Methods do not block. */
public interface HistoryRecorder {
    /** Starts to record. */
    void start();

    /** Writes what was received and closes the files. Also called if the recorder never started. */
    Future<Void> stop();
}
