package dev.bourse.history.confine;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.stream.Stream;

/** Confines a program that the {@link LauncherApplication} has started, once it has loaded what it needs. */
public final class Confinement {
    private static final int AF_INET = 2;
    private static final int SOCK_STREAM = 1;
    /** With this nice value, a thread gets a third of the processor time of a competing one. */
    private static final int NICE = 5;

    private Confinement() {}

    /**
     * Confines all threads permanently, as far as the system can. It does not trust the result of the system calls: a
     * thread that was started before the confinement then tries to break out.
     *
     * @param writable the folder in which the program could write until now
     * @param hidden a folder of this user that is not among the readable ones
     * @return what went wrong or is still possible. Empty if the process is confined
     */
    public static List<String> enter(Path writable, Path hidden) throws InterruptedException, ExecutionException {
        CountDownLatch confined = new CountDownLatch(1);
        FutureTask<List<String>> attempts = new FutureTask<>(() -> {
            confined.await();
            return breaches(writable, hidden);
        });
        Thread.ofPlatform().name("attempts").start(attempts);
        lowerPriority();
        List<String> faults = new ArrayList<>();
        try {
            Seccomp.apply();
        } catch (IOException unavailable) {
            faults.add("seccomp is not available: " + unavailable.getMessage());
        } finally {
            confined.countDown();
        }
        faults.addAll(attempts.get());
        return faults;
    }

    /** Applies to the calling thread, and to those that it starts. */
    private static void lowerPriority() {
        try {
            SystemCall.SETPRIORITY.call(0, 0, NICE);
        } catch (IOException refused) {
            // The priority is lower already, or the system is not Linux.
        }
    }

    private static List<String> breaches(Path writable, Path hidden) throws Exception {
        List<String> breaches = new ArrayList<>();
        attempt(breaches, "write files", () -> Files.writeString(writable.resolve("attempt"), "written"));
        attempt(breaches, "read other files", () -> {
            try (Stream<Path> files = Files.list(hidden)) {
                return files.count();
            }
        });
        attempt(breaches, "open sockets", () -> SystemCall.SOCKET.call(AF_INET, SOCK_STREAM));
        attempt(breaches, "signal its parent", () -> SystemCall.KILL.call(SystemCall.GETPPID.call(), 0));
        return breaches;
    }

    private static void attempt(List<String> breaches, String what, Callable<?> action) throws Exception {
        try {
            action.call();
            breaches.add("the process can " + what);
        } catch (IOException refused) {
            // The attempt was refused, as intended.
        }
    }
}
