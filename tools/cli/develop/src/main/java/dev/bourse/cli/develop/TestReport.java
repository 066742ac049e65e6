package dev.bourse.cli.develop;

import static java.util.stream.Collectors.joining;

import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * What the user sees of a test run: a line for each job, each failure with the command that repeats it, and at the end
 * what was skipped and what was slow. Everything else that a job prints goes to its log. Safe for all threads.
 */
final class TestReport {
    /**
     * The prefix of each event that {@code TestLauncher} reports. A test's own output may precede it on the same line.
     */
    static final String EVENT = "##test ";

    private static final Pattern EVENT_LINE =
            Pattern.compile(EVENT + "(started|finished|passed|skipped|detail|failed) (\\S+) (.*)", Pattern.DOTALL);
    private static final Pattern COUNT_OF_NODE = Pattern.compile("^\\S{1,3} (pass|fail|cancelled|skipped) (\\d+)$");
    private static final int LAST_LINES = 40;
    private static final int SLOWEST = 10;

    private final Path logs;
    private final String options;
    private final Consumer<String> console;
    private final Supplier<Duration> elapsed;
    private final Set<String> repeats = new LinkedHashSet<>();
    private final Map<String, Set<String>> skippedByReason = new TreeMap<>();
    private final Map<String, Long> millisByClass = new HashMap<>();
    private final Set<String> reported = new HashSet<>();
    private final Set<JobOutput> unfinished = new LinkedHashSet<>();
    private int passed;
    private int failed;
    private int skipped;
    private int jobsLeft;

    /**
     * @param logs the folder for the log of each job
     * @param options what a command needs to repeat a test of this run, such as its seed. Each begins with a space
     * @param elapsed the time since the run began
     */
    TestReport(Path logs, String options, Consumer<String> console, Supplier<Duration> elapsed) {
        this.logs = logs;
        this.options = options;
        this.console = console;
        this.elapsed = elapsed;
    }

    static String fileName(String job) {
        return job.replaceAll("\\W+", "-");
    }

    /** Announces jobs that will run. */
    synchronized void expect(int jobs) {
        jobsLeft += jobs;
    }

    /** Begins the log of a job. */
    synchronized JobOutput start(TestJob job) throws IOException {
        JobOutput output = new JobOutput(job);
        unfinished.add(output);
        return output;
    }

    synchronized boolean isGreen() {
        return failed == 0;
    }

    synchronized boolean isEmpty() {
        return passed + failed + skipped == 0;
    }

    /** Whether a class has reported a test. After {@code #}, the name can have a method, with {@code *} in it. */
    synchronized boolean hasTestsOf(String name) {
        Pattern tests = Pattern.compile("\\Q" + name.replace("*", "\\E.*\\Q") + "\\E(#.*)?");
        String type = name.replaceFirst("#.*", "");
        return reported.contains(type) || reported.stream().anyMatch(tests.asMatchPredicate());
    }

    /** Names what is running, for a user who has stopped the run. */
    synchronized void interrupted() {
        unfinished.forEach(output -> console.accept(("Stopped: " + output.job.name() + " " + output.running).strip()));
    }

    /** Prints the summary, whose last line has the counts. */
    synchronized void finish() {
        if (millisByClass.size() > 1) {
            console.accept("\nThe slowest classes:");
            millisByClass.entrySet().stream()
                    .sorted(Map.Entry.<String, Long>comparingByValue().reversed())
                    .limit(SLOWEST)
                    .forEach(type -> console.accept("%6d s  %s".formatted(type.getValue() / 1000, type.getKey())));
        }
        if (!skippedByReason.isEmpty()) {
            console.accept("\nSkipped:");
            skippedByReason.forEach((why, types) -> console.accept("  " + String.join(", ", types) + ": " + why));
        }
        if (!repeats.isEmpty()) {
            console.accept("\nTo rerun the failed tests:");
            repeats.forEach(command -> console.accept("  " + command));
        }
        console.accept("\nThe run took " + time() + ". Its logs are in " + logs);
        console.accept("%d passed, %d failed, %d skipped".formatted(passed, failed, skipped));
    }

    private String time() {
        Duration time = elapsed.get();
        return "%d:%02d".formatted(time.toMinutes(), time.toSecondsPart());
    }

    /** Reads the output of one job. */
    final class JobOutput implements Consumer<String> {
        private final TestJob job;
        private final Path file;
        private final PrintWriter log;
        private final Duration began = elapsed.get();
        private final Deque<String> lastLines = new ArrayDeque<>();
        private final List<String> details = new ArrayList<>();
        /** The class that has started and not finished, if there is one. */
        private String running = "";

        private int tests;
        private int failures;

        private JobOutput(TestJob job) throws IOException {
            this.job = job;
            this.file = logs.resolve(fileName(job.name()) + ".log");
            this.log = new PrintWriter(Files.newBufferedWriter(file), true);
        }

        @Override
        public void accept(String line) {
            log.println(line);
            synchronized (TestReport.this) {
                Matcher event = EVENT_LINE.matcher(line);
                if (event.find()) {
                    read(event.group(1), event.group(2), event.group(3));
                } else {
                    readOther(line);
                }
            }
        }

        /** @param test a class, or {@code CLASS#METHOD} */
        private void read(String event, String test, String text) {
            switch (event) {
                case "started" -> {
                    running = test;
                    lastLines.clear();
                }
                case "finished" -> {
                    running = "";
                    millisByClass.merge(test, Long.parseLong(text), Long::sum);
                }
                case "passed" -> {
                    reported.add(test);
                    count(1);
                }
                case "skipped" -> {
                    reported.add(test);
                    skipped++;
                    skippedByReason
                            .computeIfAbsent(text, why -> new TreeSet<>())
                            .add(test.replaceFirst("#.*", ""));
                }
                case "detail" -> details.add(text);
                case "failed" -> fail((test + " " + text).strip(), "test '" + test + "'", details);
                default -> throw new IllegalStateException(job.name() + " reported the unknown event " + event);
            }
        }

        /** A failed test of Node.js also fails its job, and is counted then. */
        private void readOther(String line) {
            Matcher count = COUNT_OF_NODE.matcher(line);
            if (job.folder().equals("webroot") && count.matches()) {
                count(count.group(1).equals("pass") ? Integer.parseInt(count.group(2)) : 0);
                skipped += count.group(1).equals("skipped") ? Integer.parseInt(count.group(2)) : 0;
            }
            lastLines.add(line);
            if (lastLines.size() > LAST_LINES) {
                lastLines.remove();
            }
        }

        private void count(int more) {
            passed += more;
            tests += more;
        }

        private void fail(String what, String arguments, List<String> lines) {
            String repeat = "./bourse " + arguments + (arguments.startsWith("test") ? options : "");
            failed++;
            failures++;
            repeats.add(repeat);
            console.accept("\nFAILED %s\n%s  Log: %s\n  To rerun it: %s\n"
                    .formatted(
                            what,
                            lines.stream().map(line -> "    " + line + "\n").collect(joining()),
                            file,
                            repeat));
            details.clear();
        }

        /**
         * Ends the job, and returns whether it passed. It fails if its JVM exited within a class, whatever the exit
         * code.
         */
        boolean end(int code) {
            log.close();
            synchronized (TestReport.this) {
                unfinished.remove(this);
                if (!running.isEmpty()) {
                    String what = running + ", whose JVM exited with code " + code
                            + ". The remaining classes in that JVM did not run";
                    fail(what, "test " + running, List.copyOf(lastLines));
                } else if (code != 0) {
                    fail(job.name() + " with exit code " + code, job.repeat(), List.copyOf(lastLines));
                }
                console.accept("%6s  %-6s %-28s %11s %5d s   %d to go"
                        .formatted(
                                time(),
                                failures == 0 ? "ok" : "FAILED",
                                job.name(),
                                tests == 0 ? "" : tests + " passed",
                                elapsed.get().minus(began).toSeconds(),
                                --jobsLeft));
                return failures == 0;
            }
        }
    }
}
