package dev.bourse.data;

import dev.bourse.platform.config.Settings;
import java.nio.file.Path;
import java.util.Optional;

/**
 * Options of the file of rejected records.
 *
 * @param file the file, empty to write none
 * @param queue number of records that can wait to be written
 */
record RejectionOptions(Optional<Path> file, int queue) {
    private static final int QUEUE = 65_536;

    /** Reads {@code data.rejects.file}. */
    static RejectionOptions from(Settings settings) {
        return new RejectionOptions(settings.text("data.rejects.file").map(Path::of), QUEUE);
    }
}
