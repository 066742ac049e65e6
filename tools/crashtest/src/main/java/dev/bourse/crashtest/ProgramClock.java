package dev.bourse.crashtest;

import dev.bourse.platform.time.Clock;
import dev.bourse.programs.Installer;
import dev.bourse.programs.MissingProgramException;
import dev.bourse.programs.Programs;
import dev.bourse.sandbox.market.SandboxClock;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Gives the processes of one run the clock of a sandbox, by libfaketime.
 *
 * <p>That library speeds the clock up from the start of the first process, which it keeps in shared memory. At 60
 * times, a start that is unknown by 50 ms would put the clock off by 3 s. So this class writes that memory itself, and
 * all children and restarts agree with the market.
 */
public final class ProgramClock implements AutoCloseable {
    /** What to tell a user whose machine lacks the library. */
    public static final String MISSING = "libfaketime is missing (on Debian: apt-get install libfaketime)";

    private static final Path SHARED_MEMORY = Path.of("/dev/shm");
    private static final int SHARED_BYTES = 256;
    private static final int MONOTONIC_CLOCKS = 3;
    private static final long GLIBC_SEMAPHORE_SHARED = 128;
    private static final long BILLION = 1_000_000_000;

    private final SandboxClock clock;
    private final Duration lead;
    private final Path library = library().orElseThrow(() -> new IllegalArgumentException(MISSING));
    private final String name = "faketime_bourse_" + UUID.randomUUID();
    private final Path semaphore = SHARED_MEMORY.resolve("sem." + name);
    private final Path start = SHARED_MEMORY.resolve(name);
    private final Path setting = SHARED_MEMORY.resolve(name + ".setting");
    private final long startMicros = Clock.SYSTEM.micros();
    private boolean closed;

    /** @param lead how far the program is ahead of the sandbox */
    ProgramClock(SandboxClock clock, Duration lead) throws IOException {
        this.clock = clock;
        this.lead = lead;
        // The library's struct ft_shared_s: two counters, and the start by each of the system's clocks.
        ByteBuffer times = memory().putLong(0).putLong(0);
        times.putLong(startMicros * 1_000 / BILLION).putLong(startMicros * 1_000 % BILLION);
        long monotonic = System.nanoTime();
        for (int each = 0; each < MONOTONIC_CLOCKS; each++) {
            times.putLong(monotonic / BILLION).putLong(monotonic % BILLION);
        }
        create(start, times.array());
        create(semaphore, memory().putLong(1).putLong(GLIBC_SEMAPHORE_SHARED).array());
        create(setting, new byte[0]);
        set();
        clock.onJump(this::set);
    }

    /** The library, if this machine or the user's cache has it. */
    public static Optional<Path> library() {
        Installer installer = Installer.ofThisUser(_ -> {});
        String ofDebian = "/usr/lib/" + System.getProperty("os.arch").replace("amd64", "x86_64") + "-linux-gnu";
        return Stream.of(ofDebian, "/usr/lib64", "/usr/local/lib")
                .flatMap(parent -> installer.filesOf(Programs.FAKETIME, parent + "/faketime/libfaketimeMT.so.1"))
                .findFirst();
    }

    /** Unpacks a missing library into the user's cache, and tells the user of that, or why it has failed. Blocks. */
    public static void provideLibrary(Consumer<String> notes) {
        try {
            if (library().isEmpty()) {
                Installer.ofThisUser(notes).provide(Programs.FAKETIME);
            }
        } catch (MissingProgramException missing) {
            notes.accept(missing.getMessage());
        }
    }

    private static ByteBuffer memory() {
        return ByteBuffer.allocate(SHARED_BYTES).order(ByteOrder.nativeOrder());
    }

    private static void create(Path file, byte[] content) throws IOException {
        file.toFile().deleteOnExit();
        Files.write(file, content, StandardOpenOption.CREATE_NEW);
    }

    /** Writes in place and always as much, because a private view of the files would not show a new file. */
    private synchronized void set() {
        double seconds = (clock.microsAt(startMicros) - startMicros) / 1e6 + lead.toMillis() / 1e3;
        String speed = clock.speed() == 1 ? "" : " x" + clock.speed();
        try {
            if (!closed) {
                Files.writeString(
                        setting, String.format(Locale.ROOT, "%+020.6f%s\n", seconds, speed), StandardOpenOption.WRITE);
            }
        } catch (IOException unwritable) {
            throw new UncheckedIOException(unwritable);
        }
    }

    /**
     * The words before a command that give it this clock. At the normal speed its timers stay the machine's, so that a
     * jump is to them what it is on a real computer.
     *
     * @param jumps whether the clock may jump. The program then reads the setting with each look at the clock
     */
    List<String> launcher(boolean jumps) {
        boolean fast = clock.speed() != 1;
        List<String> words = new ArrayList<>(List.of("env", "-u", "FAKETIME"));
        words.add(("LD_PRELOAD=" + library + " " + System.getenv().getOrDefault("LD_PRELOAD", "")).strip());
        words.add("FAKETIME_TIMESTAMP_FILE=" + setting);
        words.add("FAKETIME_SHARED=/" + name + " /" + name);
        words.add("FAKETIME_NO_CACHE=" + (jumps ? 1 : 0));
        words.add("FAKETIME_DONT_FAKE_MONOTONIC=" + (fast ? 0 : 1));
        // With the other value, the JVM's timed waits return at once or never.
        words.add("FAKETIME_FORCE_MONOTONIC_FIX=" + (fast ? 1 : 0));
        // Otherwise all files would seem to change all the time, and Python would compile its modules again.
        words.add("NO_FAKE_STAT=1");
        return words;
    }

    @Override
    public synchronized void close() throws IOException {
        closed = true;
        for (Path file : List.of(setting, start, semaphore)) {
            Files.deleteIfExists(file);
        }
    }
}
