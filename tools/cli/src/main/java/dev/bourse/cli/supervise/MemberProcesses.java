package dev.bourse.cli.supervise;

import dev.bourse.platform.process.ChildProcess;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * Starts the processes of a plan, each with its own log.
 *
 * @param commands the command of each group, without settings
 * @param secrets environment variables for every process. Other users can see arguments, but not the environment
 * @param logs the folder of the logs
 */
record MemberProcesses(Map<String, List<String>> commands, Map<String, String> secrets, Path logs) {
    private static final long LAST_LINES_MILLIS = 1_000;

    /**
     * Starts a process.
     *
     * @param lines receives each line of the output, on a thread of the process
     * @param ended called when the process has ended, after its last line
     * @throws IOException if the process cannot be started or its log cannot be opened
     */
    Process start(ClusterPlan.Member member, Consumer<String> lines, Consumer<Process> ended) throws IOException {
        List<String> command = new ArrayList<>(Objects.requireNonNull(commands.get(member.group())));
        command.addAll(member.arguments());
        ProcessBuilder builder = new ProcessBuilder(command);
        builder.environment().putAll(secrets);
        ChildProcess child = ChildProcess.start(builder, logs.resolve(member.name() + ".log"), lines);
        // The last lines arrive before the end, unless a child of the process keeps the pipe open.
        child.process()
                .onExit()
                .thenAccept(dead -> child.logged()
                        .completeOnTimeout(null, LAST_LINES_MILLIS, TimeUnit.MILLISECONDS)
                        .thenRun(() -> ended.accept(dead)));
        return child.process();
    }
}
