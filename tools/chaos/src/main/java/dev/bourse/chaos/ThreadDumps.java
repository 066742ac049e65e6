package dev.bourse.chaos;

import dev.bourse.platform.process.ChildProcess;
import dev.bourse.platform.process.Processes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/** Records what the JVMs of a stalled scenario are doing. */
final class ThreadDumps {
    /** A frozen process never answers. */
    private static final long TIMEOUT_SECONDS = 30;

    private ThreadDumps() {}

    /** Appends the threads of a process and of its descendants to a file {@code threads-PID.txt} for each. Blocks. */
    static void write(ProcessHandle root, Path folder, Consumer<String> log) {
        String jcmd = ClassArchives.jcmd();
        List<ProcessHandle> jvms = Processes.tree(root).stream()
                .filter(process -> process.info().command().orElse("").endsWith("/java"))
                .toList();
        List<Process> dumps = new ArrayList<>();
        try {
            for (ProcessHandle jvm : jvms) {
                Path file = folder.resolve("threads-" + jvm.pid() + ".txt");
                if (!Files.exists(file)) {
                    Files.writeString(file, jvm.info().commandLine().orElse("") + "\n");
                }
                dumps.add(ChildProcess.withoutLog(new ProcessBuilder(jcmd, String.valueOf(jvm.pid()), "Thread.print")
                        .redirectErrorStream(true)
                        .redirectOutput(ProcessBuilder.Redirect.appendTo(file.toFile()))));
            }
            new Await().until(() -> dumps.stream().noneMatch(Process::isAlive), TIMEOUT_SECONDS);
        } catch (IOException failed) {
            log.accept("cannot write the thread dumps: " + failed.getMessage());
        } finally {
            dumps.forEach(Process::destroyForcibly);
        }
    }
}
