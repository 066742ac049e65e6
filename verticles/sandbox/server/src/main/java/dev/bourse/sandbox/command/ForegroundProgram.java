package dev.bourse.sandbox.command;

import dev.bourse.platform.process.ChildProcess;
import dev.bourse.platform.process.Processes;
import dev.bourse.sandbox.seal.SealedNetwork;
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
import java.util.stream.Stream;

/**
 * Runs a program as if the shell had started it: with this process's terminal, and with its signals. A bot cancels its
 * orders when it is told to stop, so the sandbox must not end before it does.
 */
final class ForegroundProgram {
    private static final List<String> SIGNALS = List.of("INT", "TERM", "HUP");
    private static final List<String> SESSION_SIGNALS = List.of("INT", "TERM", "HUP", "WINCH", "TSTP");

    /** The places of the process group and of the terminal's foreground group in /proc/self/stat, after the name. */
    private static final int GROUP = 2;

    private static final int FOREGROUND_GROUP = 5;

    private ForegroundProgram() {}

    /** Returns the program's exit code, or 128 plus the number of the signal that has ended it. */
    static int run(ProcessBuilder command) throws IOException, InterruptedException {
        Process program = ChildProcess.inForeground(command);
        return await(program, SIGNALS, signal -> {
            // The terminal has sent Ctrl-C to the program too, and a second one would cut its shutdown short.
            if (!isFromTerminal(signal)) {
                Processes.signal(program.pid(), signal);
            }
        });
    }

    /**
     * Like {@link #run}, but the program can neither signal this process group nor type into the terminal (TIOCSTI).
     * The terminal's signals do not reach another session, so they are forwarded.
     */
    static int runInNewSession(ProcessBuilder command, SealedNetwork network) throws IOException, InterruptedException {
        network.shareTerminal();
        Process leader = ChildProcess.inForeground(command.command(
                Stream.concat(Stream.of("setsid"), command.command().stream()).toList()));
        long group = -leader.pid();
        return await(leader, SESSION_SIGNALS, signal -> {
            if (signal.equals("TSTP")) {
                suspendWith(group);
            } else {
                Processes.signal(
                        isFromTerminal(signal)
                                ? group
                                : network.mainProcess(leader).pid(),
                        signal);
            }
        });
    }

    /** Ctrl-Z: stops the program and this JVM, and returns when the shell resumes the job. */
    private static void suspendWith(long group) {
        Processes.signal(group, "STOP");
        Object forwarding = handle("TSTP", defaultHandler());
        Processes.signal(ProcessHandle.current().pid(), "TSTP");
        handle("TSTP", forwarding);
        Processes.signal(group, "CONT");
    }

    private static int await(Process program, List<String> signals, Consumer<String> forward)
            throws InterruptedException {
        Map<String, Object> former = new HashMap<>();
        for (String signal : signals) {
            former.put(signal, handle(signal, handler(_ -> forward.accept(signal))));
        }
        try {
            return program.waitFor();
        } finally {
            former.forEach(ForegroundProgram::handle);
        }
    }

    /** Whether the signal is one that a terminal sends to the whole foreground process group. */
    private static boolean isFromTerminal(String signal) {
        return signal.equals("WINCH") || (signal.equals("INT") && isInForeground());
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

    private static Object defaultHandler() {
        try {
            return Class.forName("sun.misc.SignalHandler").getField("SIG_DFL").get(null);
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
