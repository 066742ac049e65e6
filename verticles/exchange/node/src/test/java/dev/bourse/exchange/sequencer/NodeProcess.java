package dev.bourse.exchange.sequencer;

import dev.bourse.exchange.CalendarScheduler;
import dev.bourse.market.calendar.TradingCalendar;
import dev.bourse.platform.process.ChildProcess;
import dev.bourse.platform.process.JavaCommand;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A node in its own process, which tests can kill. */
final class NodeProcess {
    private static final Logger LOG = LoggerFactory.getLogger(NodeProcess.class);
    private static final int FAST_TIME = 4;
    private static final String ENDED = "the node ended: ";

    private final Process process;
    private final Path log;

    private NodeProcess(Process process, Path log) {
        this.process = process;
        this.log = log;
    }

    /**
     * Runs a node until the process is killed, the node ends, or the parent process ends. Arguments: directory, node,
     * nodes, port, and the file of a {@link FastTime} to trade by a calendar.
     */
    public static void main(String[] arguments) throws IOException {
        NodeOptions options = NodeUnderTest.options(
                Path.of(arguments[0]),
                Integer.parseInt(arguments[1]),
                Integer.parseInt(arguments[2]),
                Integer.parseInt(arguments[3]));
        if (arguments.length > FAST_TIME) {
            FastTime time = FastTime.open(Path.of(arguments[FAST_TIME]));
            CalendarScheduler.start(
                    SequencerNode.start(
                            options,
                            NodeProcess::end,
                            () -> time.micros() * 1_000,
                            new ClockOptions(Duration.ofDays(14), 5, Optional.empty(), true)),
                    TradingCalendar.of(TradingCalendar.US_EQUITIES),
                    () -> true);
        } else {
            SequencerNode.start(options, NodeProcess::end);
        }
        while (System.in.read() >= 0) {
            // The parent process sends no input. The stream closes when that process ends.
        }
        Runtime.getRuntime().halt(0);
    }

    private static void end(String why) {
        LOG.error("{}{}", ENDED, why);
        Runtime.getRuntime().halt(3);
    }

    static NodeProcess start(Path directory, int node, int nodes, int port) throws IOException {
        return start(directory, node, nodes, port, "-Xmx512m");
    }

    /** Starts a node with a heap option and further arguments. */
    static NodeProcess start(Path directory, int node, int nodes, int port, String heap, String... more)
            throws IOException {
        List<String> command = JavaCommand.of(NodeProcess.class, JavaCommand.quick(heap));
        command.addAll(
                List.of(directory.toString(), String.valueOf(node), String.valueOf(nodes), String.valueOf(port)));
        command.addAll(List.of(more));
        Path log = directory.resolve(String.format(Locale.ROOT, "node-%d-%d.log", node, System.nanoTime()));
        Process process = ChildProcess.withoutLog(
                new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(log.toFile()));
        return new NodeProcess(process, log);
    }

    List<ProcessHandle> children() {
        return process.children().toList();
    }

    boolean isAlive() {
        return process.isAlive();
    }

    /** Sends SIGKILL and waits until the process has ended. */
    void kill() throws InterruptedException {
        process.destroyForcibly();
        process.waitFor();
    }

    /** Waits until the process has ended by itself. */
    void awaitEnd() throws InterruptedException {
        process.waitFor();
    }

    /** Returns why the node has ended, or the last line of its log. */
    String reason() throws IOException {
        List<String> lines = Files.readAllLines(log);
        return lines.stream()
                .filter(line -> line.contains(ENDED))
                .findFirst()
                .orElse(lines.isEmpty() ? "no output" : lines.getLast());
    }

    String log() throws IOException {
        return Files.readString(log);
    }
}
