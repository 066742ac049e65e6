package dev.bourse.files;

import dev.bourse.files.record.Rejection;
import java.util.List;

/** Receives what a user has to know about the reading of files, on the thread that reads. */
public interface ReadListener {
    /** Ignores everything. */
    ReadListener NONE = new ReadListener() {};

    /** A file was understood in this way, or left out for this reason. */
    default void understood(String file, List<String> notes) {}

    /**
     * A further million ticks have passed a step.
     *
     * @param step "read", "checked" or "applied"
     * @param total the ticks that have to pass it, 0 if that is not known yet
     */
    default void progress(String step, long ticks, long total) {}

    /**
     * A row was dropped.
     *
     * @param detail the reason in words, empty if the verdict says all
     */
    default void rejected(String file, Rejection rejection, String detail) {}
}
