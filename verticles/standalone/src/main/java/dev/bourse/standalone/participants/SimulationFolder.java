package dev.bourse.standalone.participants;

import dev.bourse.platform.file.PrivateFiles;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Optional;

/**
 * What a simulated market notes beside its journal: when it was first started, and which recording it plays. Listings
 * and trades stay for good, so a folder serves either the crowd or one recording. Methods block.
 */
record SimulationFolder(Path folder) {
    /** Explains why this folder cannot be used for a recording, or for the crowd if there is no recording. */
    Optional<String> refusal(Optional<String> recording) {
        Optional<String> earlier = read("simulation-recording");
        if (earlier.equals(recording) || (earlier.isEmpty() && isNew())) {
            return Optional.empty();
        }
        return Optional.of(taken(earlier));
    }

    /** Whether it has no notes. It can still have a market, if that was restored from a backup. */
    boolean isNew() {
        return read("simulation-start").isEmpty();
    }

    /** The message that the folder belongs to a recording, or to the crowd if there is no recording. */
    String taken(Optional<String> earlier) {
        return "the market in " + folder + " belongs to "
                + earlier.map(text -> "the recording of " + text + ". Pass that recording to --replay, or start")
                        .orElse("the simulated traders, and a recording must not be mixed into it. Start")
                + " in another working directory";
    }

    /** Notes a start, and returns the time of the first one. */
    Instant begin(Optional<String> recording, Instant now) {
        Optional<Instant> first = read("simulation-start").map(Instant::parse);
        if (first.isEmpty()) {
            recording.ifPresent(text -> write("simulation-recording", text));
            write("simulation-start", now.toString());
        }
        return first.orElse(now);
    }

    /** Whether the simulation lists its instruments now, or has done so at an earlier start. Notes the first. */
    boolean hasListed(boolean listsNow) {
        boolean earlier = read("simulation-listed").isPresent();
        if (listsNow && !earlier) {
            write("simulation-listed", "");
        }
        return listsNow || earlier;
    }

    private Optional<String> read(String name) {
        Path file = folder.resolve(name);
        try {
            return Files.exists(file) ? Optional.of(Files.readString(file).strip()) : Optional.empty();
        } catch (IOException failure) {
            throw new UncheckedIOException("cannot read " + file, failure);
        }
    }

    private void write(String name, String text) {
        try {
            Files.createDirectories(folder);
            PrivateFiles.replace(folder.resolve(name), text);
        } catch (IOException failure) {
            throw new UncheckedIOException("cannot write " + folder.resolve(name), failure);
        }
    }
}
