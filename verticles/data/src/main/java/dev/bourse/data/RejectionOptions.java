package dev.bourse.data;

import dev.bourse.platform.config.Settings;
import java.nio.file.Path;
import java.util.Optional;

/**
 * Options of the file of rejected records.
 *
 * @param file the file, empty to write none
 * @param bytes size in bytes at which a new file begins
 * @param kept number of full files to keep
 * @param queue number of records that can wait to be written
 */
record RejectionOptions(Optional<Path> file, long bytes, int kept, int queue) {
    /** Reads {@code data.rejects.*}. Faults are reported to the settings. */
    static RejectionOptions from(Settings settings) {
        return new RejectionOptions(
                settings.text("data.rejects.file").map(Path::of),
                settings.number("data.rejects.bytes", 64L << 20, 1_024, 1L << 40),
                settings.integer("data.rejects.kept", 5, 0, 1_000),
                settings.integer("data.rejects.queue", 65_536, 1, 1 << 24));
    }
}
