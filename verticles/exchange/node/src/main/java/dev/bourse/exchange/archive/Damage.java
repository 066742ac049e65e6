package dev.bourse.exchange.archive;

import java.io.IOException;
import java.nio.file.Path;

/** A file does not have the bytes that were written to it. The message names the file. */
public final class Damage extends IOException {
    public static final long NO_RECORDING = -1;
    private static final long serialVersionUID = 1L;

    private final String file;
    private final long recording;
    private final long position;
    private final long from;
    private final long time;

    /** Damage to a file that is not part of a recording. */
    public Damage(Path file, String what) {
        this(file, what, NO_RECORDING, 0, 0, 0);
    }

    public Damage(Path file, String what, long recording, long position, long from, long time) {
        super(file + " is damaged: " + what);
        this.file = file.toString();
        this.recording = recording;
        this.position = position;
        this.from = from;
        this.time = time;
    }

    public Path file() {
        return Path.of(file);
    }

    public long recording() {
        return recording;
    }

    /** Returns the position of the first frame that is invalid. */
    public long position() {
        return position;
    }

    /**
     * Returns the start of the message before the invalid frame. A repair begins there, as its header may be the cause.
     */
    public long from() {
        return from;
    }

    /** Returns the log's time of the last batch of outputs before {@link #from}, or 0 if none was read. */
    public long time() {
        return time;
    }
}
