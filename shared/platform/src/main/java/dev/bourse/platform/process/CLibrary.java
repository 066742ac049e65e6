package dev.bourse.platform.process;

import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemorySegment;
import java.lang.invoke.MethodHandle;
import java.util.Arrays;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Calls functions of Linux's C library that take up to five integers or pointers, and return an int. A negative result
 * becomes an IOException with the name of the call and the number of the error.
 */
public final class CLibrary {
    private static final int ARGUMENTS = 6;
    private static final Map<String, MethodHandle> FUNCTIONS = new ConcurrentHashMap<>();

    private CLibrary() {}

    /** Calls a function by its name. */
    public static int call(String function, long... arguments) throws IOException {
        return invoke(function, function, Arrays.copyOf(arguments, ARGUMENTS));
    }

    /** Makes a system call by its number, since the library may have no function for it. */
    public static int systemCall(String name, int number, long... arguments) throws IOException {
        long[] all = new long[ARGUMENTS];
        all[0] = number;
        System.arraycopy(arguments, 0, all, 1, arguments.length);
        return invoke("syscall", name, all);
    }

    private static int invoke(String function, String name, long[] with) throws IOException {
        try (Arena arena = Arena.ofConfined()) {
            MemorySegment errno = arena.allocate(Linker.Option.captureStateLayout());
            int result = invoke(FUNCTIONS.computeIfAbsent(function, CLibrary::link), errno, with);
            if (result < 0) {
                throw new IOException(name + " failed with errno " + errno.get(JAVA_INT, 0));
            }
            return result;
        }
    }

    private static int invoke(MethodHandle function, MemorySegment errno, long[] with) {
        try {
            return (int) function.invokeExact(errno, with[0], with[1], with[2], with[3], with[4], with[5]);
        } catch (Throwable impossible) {
            throw new IllegalStateException("a C function cannot throw", impossible);
        }
    }

    /** Linux passes integers in the same way whether or not a function is variadic. */
    @SuppressWarnings("restricted")
    private static MethodHandle link(String function) {
        Linker linker = Linker.nativeLinker();
        return linker.downcallHandle(
                linker.defaultLookup().findOrThrow(function),
                FunctionDescriptor.of(JAVA_INT, JAVA_LONG, JAVA_LONG, JAVA_LONG, JAVA_LONG, JAVA_LONG, JAVA_LONG),
                Linker.Option.firstVariadicArg(1),
                Linker.Option.captureCallState("errno"));
    }
}
