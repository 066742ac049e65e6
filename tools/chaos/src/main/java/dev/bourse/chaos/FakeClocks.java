package dev.bourse.chaos;

import dev.bourse.crashtest.ProgramClock;
import dev.bourse.platform.file.AtomicFiles;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.agrona.IoUtil;

/** Gives each process a time of day of its own, by libfaketime. Its monotonic clock stays the machine's. */
final class FakeClocks implements TestEnvironment {
    private final Path library = ProgramClock.library().orElseThrow();
    private final Path folder;

    FakeClocks() {
        try {
            folder = Files.createTempDirectory("bourse-clocks");
        } catch (IOException unwritable) {
            throw new UncheckedIOException(unwritable);
        }
    }

    /** The reason why clocks cannot be set on this machine, empty if they can. */
    static Optional<String> impossible() {
        return ProgramClock.library().isPresent() ? Optional.empty() : Optional.of(ProgramClock.MISSING);
    }

    /** Sets the clock of a process to the true time plus an offset. A running process sees it within two seconds. */
    void set(String name, Duration offset) {
        try {
            String text = (offset.isNegative() ? "" : "+") + offset.toSeconds() + "\n";
            AtomicFiles.rename(Files.writeString(folder.resolve("part"), text), folder.resolve(name));
        } catch (IOException unwritable) {
            throw new UncheckedIOException(unwritable);
        }
    }

    @Override
    public ProcessLocation locationOf(String name) {
        if (!Files.exists(folder.resolve(name))) {
            set(name, Duration.ZERO);
        }
        return new ProcessLocation(
                ProcessLocation.LOCAL.host(),
                List.of(
                        "env",
                        "LD_PRELOAD=" + library,
                        "FAKETIME_TIMESTAMP_FILE=" + folder.resolve(name),
                        "FAKETIME_CACHE_DURATION=1",
                        "FAKETIME_DONT_FAKE_MONOTONIC=1",
                        // With its default, the JVM's timed waits return at once.
                        "FAKETIME_FORCE_MONOTONIC_FIX=0"));
    }

    @Override
    public void close() {
        IoUtil.delete(folder.toFile(), true);
    }
}
