package dev.bourse.sandbox.command;

import dev.bourse.platform.process.ChildProcess;
import dev.bourse.platform.process.Processes;
import java.io.Console;
import java.io.IOException;
import java.lang.invoke.MethodHandleProxies;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Runs a program as if the shell had started it: with this process's terminal, and with its signals. A bot cancels its
 * orders when it is told to stop, so the sandbox must not end before it does.
 */
final class ForegroundProgram {
    private static final List<String> SIGNALS = List.of("INT", "TERM", "HUP");

    /** The places of the process group and of the terminal's foreground group in /proc/self/stat, after the name. */
    private static final int GROUP = 2;

    private static final int FOREGROUND_GROUP = 5;

    private ForegroundProgram() {}

    /** Returns the program's exit code, or 128 plus the number of the signal that has ended it. */
    static int run(ProcessBuilder command) throws IOException, InterruptedException {
        Process program = ChildProcess.inForeground(command);
        Map<String, Object> former = new HashMap<>();
        for (String signal : SIGNALS) {
            former.put(signal, handle(signal, handler(_ -> passOn(signal, program))));
        }
        try {
            return program.waitFor();
        } finally {
            former.forEach(ForegroundProgram::handle);
        }
    }

    /** A terminal sends Ctrl-C to the program itself, and a second one would cut its shutdown short. */
    private static void passOn(String signal, Process program) {
        if (!signal.equals("INT") || !isInForeground()) {
            Processes.signal(program.pid(), signal);
        }
    }

    private static boolean isInForeground() {
        try {
            String status = Files.readString(Path.of("/proc/self/stat"), StandardCharsets.ISO_8859_1);
            String[] fields = status.substring(status.lastIndexOf(')') + 2).split(" ", -1);
            return fields[GROUP].equals(fields[FOREGROUND_GROUP]);
        } catch (IOException notLinux) {
            return Optional.ofNullable(System.console())
                    .filter(Console::isTerminal)
                    .isPresent();
        }
    }

    // Java's only API for signals is in jdk.unsupported. The compiler warns of each direct use, and cannot be silenced.

    private static Object handler(Consumer<Object> action) {
        try {
            return MethodHandleProxies.asInterfaceInstance(
                    Class.forName("sun.misc.SignalHandler"),
                    MethodHandles.publicLookup()
                            .findVirtual(Consumer.class, "accept", MethodType.methodType(void.class, Object.class))
                            .bindTo(action));
        } catch (ReflectiveOperationException absent) {
            throw new LinkageError("this JVM cannot handle signals", absent);
        }
    }

    /** Returns the handler that the signal had before. */
    private static Object handle(String signal, Object handler) {
        try {
            Class<?> type = Class.forName("sun.misc.Signal");
            return type.getMethod("handle", type, Class.forName("sun.misc.SignalHandler"))
                    .invoke(null, type.getConstructor(String.class).newInstance(signal), handler);
        } catch (ReflectiveOperationException absent) {
            throw new LinkageError("this JVM cannot handle signals", absent);
        }
    }
}
