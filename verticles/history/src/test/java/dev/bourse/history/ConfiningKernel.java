package dev.bourse.history;

import static java.lang.foreign.ValueLayout.JAVA_LONG;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.invoke.MethodHandle;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;

/** Asks the kernel what it has for confining a process. It uses no code of the history, whose faults must not skip. */
public final class ConfiningKernel {
    private static final long LANDLOCK_CREATE_RULESET = 444;
    private static final long ONLY_THE_VERSION = 1;

    private ConfiningKernel() {}

    /** Skips the test on a machine without Landlock or filters of seccomp. */
    public static void assumePresent() throws IOException {
        assumeTrue(
                System.getProperty("os.name").equals("Linux")
                        && Set.of("amd64", "aarch64").contains(System.getProperty("os.arch")),
                "this machine is not Linux on x86-64 or AArch64");
        assumeTrue(
                Files.readString(Path.of("/proc/self/status")).contains("Seccomp_filters:"),
                "this kernel has no filters of seccomp");
        assumeTrue(landlockVersion() > 0, "this kernel has no Landlock");
    }

    @SuppressWarnings("restricted")
    private static long landlockVersion() {
        Linker linker = Linker.nativeLinker();
        MethodHandle syscall = linker.downcallHandle(
                linker.defaultLookup().findOrThrow("syscall"),
                FunctionDescriptor.of(JAVA_LONG, JAVA_LONG, JAVA_LONG, JAVA_LONG, JAVA_LONG),
                Linker.Option.firstVariadicArg(1));
        try {
            return (long) syscall.invokeExact(LANDLOCK_CREATE_RULESET, 0L, 0L, ONLY_THE_VERSION);
        } catch (Throwable impossible) {
            throw new IllegalStateException("a function in C throws nothing", impossible);
        }
    }
}
