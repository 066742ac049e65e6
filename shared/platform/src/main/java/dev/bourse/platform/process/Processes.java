package dev.bourse.platform.process;

import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/** Signals and ends processes. Unlike {@link Process#destroy}, it leaves their streams open for the last output. */
public final class Processes {
    private Processes() {}

    /**
     * Sends a signal by its name, such as {@code STOP} or {@code CONT}. Blocks.
     *
     * @return false if it could not be sent, for example because the process has ended
     */
    public static boolean signal(long pid, String name) {
        // Uses the shell's built-in kill, because a minimal Debian has no kill program.
        return Program.run("/bin/sh", "-c", "kill -" + name + " " + pid).code() == 0;
    }

    /** A process followed by all its current descendants, which cannot be found any more once it has ended. */
    public static List<ProcessHandle> tree(ProcessHandle root) {
        return Stream.concat(Stream.of(root), root.descendants()).toList();
    }

    /** Sends SIGKILL to all of {@link #tree} and returns them. The parent dies first, so it restarts no child. */
    public static List<ProcessHandle> killTree(Process process) {
        List<ProcessHandle> all = tree(process.toHandle());
        all.forEach(ProcessHandle::destroyForcibly);
        return all;
    }

    /**
     * Waits for the end of a process. Kills it and its descendants after the timeout, or if the thread is interrupted.
     *
     * @return whether it has ended by itself
     */
    public static boolean awaitOrKill(Process process, Duration timeout) {
        try {
            if (process.waitFor(timeout)) {
                return true;
            }
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
        killTree(process);
        return false;
    }
}
