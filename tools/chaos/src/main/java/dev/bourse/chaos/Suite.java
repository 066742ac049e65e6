package dev.bourse.chaos;

import dev.bourse.platform.launch.Application;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.function.Consumer;

/**
 * The ticks and the cluster configuration with which scenarios run, each in a new cluster.
 *
 * @param heapMegabytes heap of each process
 * @param ticks generated ticks
 * @param folder folder of the ticks, the expected result and all logs
 * @param log receives a line for each event
 */
record Suite(int heapMegabytes, TickFile ticks, Path folder, Consumer<String> log) {

    /** Writes the ticks and computes the expected result. */
    Prepared prepare() {
        try {
            Files.createDirectories(folder);
            log.accept("writing " + ticks.rows() + " ticks of " + ticks.symbols() + " symbols, seed " + ticks.seed());
            Path file = ticks.write(folder.resolve("ticks.csv"));
            ExpectedResult expectedResult =
                    ExpectedResult.of(file, Files.createDirectories(folder.resolve("answer")), Optional.empty());
            log.accept(expectedResult.signalCount() + " signals are expected");
            return new Prepared(this, file, expectedResult);
        } catch (IOException unwritable) {
            throw new UncheckedIOException(unwritable);
        }
    }

    /**
     * A suite that is ready to run.
     *
     * @param suite its configuration
     * @param file file of the ticks
     * @param expectedResult expected result
     */
    record Prepared(Suite suite, Path file, ExpectedResult expectedResult) {
        /** Runs one scenario in a new cluster. */
        ScenarioResult run(Scenario scenario) {
            Path logs = suite.folder().resolve(scenario.name());
            suite.log().accept(scenario.name() + ": starting, logs in " + logs);
            try {
                Files.createDirectories(logs);
                try (ScenarioRun run = new ScenarioRun(
                        suite.heapMegabytes(),
                        file,
                        suite.ticks(),
                        logs,
                        clusterXml(logs, scenario.heartbeatTimeoutSeconds()),
                        scenario.environment(logs),
                        line -> suite.log().accept(scenario.name() + ": " + line))) {
                    scenario.start().accept(run);
                    run.startFeed();
                    scenario.script().accept(run);
                    return run.result(
                            scenario.name(), run.environment().ownResult(file).orElse(expectedResult));
                }
            } catch (IOException | ExecutionException | InterruptedException | RuntimeException failed) {
                return ScenarioResult.failed(scenario.name(), expectedResult, failed);
            }
        }
    }

    /** The results as a table, followed by the faults. */
    static List<String> table(List<ScenarioResult> results) {
        java.util.ArrayList<String> lines = new java.util.ArrayList<>();
        String form = "%-16s %-6s %10s %6s %9s %10s %11s  %s";
        lines.add(String.format(
                form, "SCENARIO", "RESULT", "SIGNALS", "LOST", "REPEATED", "TICKS LOST", "TICKS TWICE", "STALLS"));
        results.forEach(result -> lines.add(String.format(
                form,
                result.name(),
                result.good() ? "exact" : "WRONG",
                result.signals(),
                result.lost(),
                result.repeated(),
                result.ticksLost(),
                result.ticksTwice(),
                String.join(
                        ", ",
                        result.stalls().entrySet().stream()
                                .map(stall -> stall.getKey() + " " + StallReport.text(stall.getValue()))
                                .toList()))));
        results.forEach(result -> result.faults().forEach(fault -> lines.add(result.name() + ": " + fault)));
        return lines;
    }

    /** Writes the repository's {@code cluster.xml} with another time after which a silent member is removed. */
    private static Path clusterXml(Path folder, int heartbeatTimeoutSeconds) throws IOException {
        String before = Files.readString(Application.root().resolve("cluster.xml"));
        String after = before.replaceFirst(
                "(<property name=\"hazelcast.max.no.heartbeat.seconds\">)\\d+<", "$1" + heartbeatTimeoutSeconds + "<");
        if (after.equals(before) && !before.contains(">" + heartbeatTimeoutSeconds + "<")) {
            throw new IOException("cluster.xml does not set hazelcast.max.no.heartbeat.seconds");
        }
        return Files.writeString(folder.resolve("cluster.xml"), after);
    }
}
