package dev.bourse.platform.file;

import dev.bourse.market.snapshot.DataVersion;
import dev.bourse.market.snapshot.VersionException;
import dev.bourse.platform.config.StartFailure;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * The file that names the newest {@link DataVersion} in a folder. A process reads it before it opens anything else, so
 * that it rejects a folder that is too old or too new without having changed it. A missing or damaged file is written
 * again, because the data has its own versions too. Methods block.
 */
public final class VersionFile {
    /** The name of the file. */
    public static final String NAME = "VERSION";

    private static final String KIND = "bourse-folder";

    private VersionFile() {}

    /**
     * Returns the version of a folder, or 0 if it names none.
     *
     * @throws StartFailure if this build cannot read the folder
     */
    public static int require(Path folder) {
        try {
            Path file = folder.resolve(NAME);
            return DataVersion.require(
                    file.toString(), CheckedText.read(file, KIND).number("version"));
        } catch (VersionException refused) {
            throw new StartFailure(refused.getMessage() + ". Nothing in the directory was changed", refused);
        } catch (IOException missingOrDamaged) {
            return 0;
        }
    }

    /** Records that an existing folder contains data of this version, unless a higher version is recorded already. */
    public static void raise(Path folder, int version) {
        try {
            if (require(folder) < version) {
                Path part = folder.resolve(NAME + "." + ProcessHandle.current().pid() + ".part");
                Files.writeString(part, CheckedText.of(KIND, version, List.of("version " + version)));
                AtomicFiles.renameDurably(part, folder.resolve(NAME));
            }
        } catch (IOException unwritable) {
            throw new UncheckedIOException("cannot write " + folder.resolve(NAME), unwritable);
        }
    }
}
