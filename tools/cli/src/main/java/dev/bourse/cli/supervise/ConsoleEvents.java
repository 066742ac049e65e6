package dev.bourse.cli.supervise;

import dev.bourse.cli.cluster.GroupProcess;
import dev.bourse.platform.time.Clock;
import java.io.PrintStream;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;

/** Prints the events of a supervised cluster to the console, one line each. Not thread-safe. */
final class ConsoleEvents {
    private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("HH:mm:ss.SSS", Locale.ROOT);

    private final PrintStream out;
    private final Clock clock;
    private final Path logs;

    ConsoleEvents(PrintStream out, Clock clock, Path logs) {
        this.out = out;
        this.clock = clock;
        this.logs = logs;
    }

    void starting(ClusterPlan plan) {
        print("starting " + plan.members().size() + " processes, logging to "
                + logs.toAbsolutePath().resolve("NAME.log"));
    }

    void up(GroupProcess process, long millis) {
        print(process.name() + " is up after " + millis + " ms, process "
                + process.process().pid() + ", management at "
                + process.management().orElse("-")
                + process.page().map(page -> ", web UI at " + page + "/").orElse(""));
    }

    void waiting(List<String> names) {
        print("still waiting for " + String.join(", ", names) + ", see their logs for details");
    }

    void allUp(List<String> pages) {
        print("all processes are up" + (pages.isEmpty() ? "" : ". Bourse is at " + String.join("/ and ", pages) + "/")
                + ". './bourse status' shows the cluster");
    }

    void died(String name, int code, int deaths, long pauseMillis) {
        print(name + " exited " + reason(code) + ", restarting in " + pauseMillis + " ms, recent failures: " + deaths);
    }

    void silent(String name) {
        print(name + " does not respond to health checks, killing it");
    }

    void failed(String name, int code, int deaths, String lastLine) {
        print("stopping the cluster: " + name + " exited " + reason(code)
                + (deaths > 1 ? ", recent failures: " + deaths : " during startup") + ". Last output: " + lastLine
                + ". Log: " + logs.toAbsolutePath().resolve(name + ".log"));
    }

    void cannotStart(String name, String why) {
        print("stopping the cluster: cannot start " + name + ": " + why);
    }

    void stopping(int processes) {
        print("stopping " + processes + " processes");
    }

    void killed(String name) {
        print(name + " did not exit in time, killing it");
    }

    void ended() {
        print("all processes have exited");
    }

    private static String reason(int code) {
        // Shells report the end by a signal in this way.
        return code > 128 ? "on signal " + (code - 128) : "with code " + code;
    }

    void print(String what) {
        out.println(TIME.format(Instant.ofEpochMilli(clock.millis()).atZone(ZoneId.systemDefault())) + " " + what);
        out.flush();
    }
}
