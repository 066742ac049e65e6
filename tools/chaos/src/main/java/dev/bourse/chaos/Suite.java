package dev.bourse.chaos;

import dev.bourse.platform.process.ChildProcess;
import dev.bourse.platform.process.Processes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Runs scenarios one after another, and sums them up. Each has a process of its own, so that one which hangs or crashes
 * can be stopped, and leaves nothing behind for the next.
 *
 * @param folder gets a folder with the logs of each scenario
 * @param deadline the time after which a scenario counts as stalled
 * @param command the process that runs the scenario whose folder it is given. It prints a {@link Verdict#line}, and
 *     ends early if its input is closed
 */
record Suite(Path folder, Duration deadline, Function<Path, List<String>> command, Consumer<String> out) {
    /** The time in which a stopped scenario removes its networks, disks and shared memory. */
    static final long CLEAN_UP_SECONDS = 30;

    /** Returns whether no scenario has failed. */
    boolean run(List<SuiteEntry> scenarios) throws IOException, InterruptedException {
        long began = System.nanoTime();
        List<String> summary = new ArrayList<>(List.of("", row("SCENARIO", "VERDICT", "SECONDS", "")));
        List<String> failed = new ArrayList<>();
        Map<Verdict.Kind, Integer> counts = new EnumMap<>(Verdict.Kind.class);
        for (SuiteEntry scenario : scenarios) {
            long start = System.nanoTime();
            Optional<String> obstacle = scenario.obstacle().get();
            Verdict verdict = obstacle.isPresent() ? new Verdict(Verdict.Kind.SKIPPED, obstacle.get()) : run(scenario);
            summary.add(row(scenario.name(), verdict.kind().label(), secondsSince(start), verdict.reason()));
            out.accept(summary.getLast());
            counts.merge(verdict.kind(), 1, Integer::sum);
            if (verdict.kind().isFailure()) {
                failed.add("The logs of " + scenario.name() + " are in " + folder.resolve(scenario.name()));
            }
        }
        summary.add(counts.entrySet().stream()
                .map(count -> count.getValue() + " " + count.getKey().label())
                .collect(Collectors.joining(", ", "In total: ", ", in " + secondsSince(began) + " s")));
        summary.addAll(failed);
        summary.forEach(out);
        Files.write(Files.createDirectories(folder).resolve("summary.txt"), summary);
        return failed.isEmpty();
    }

    private Verdict run(SuiteEntry scenario) throws IOException, InterruptedException {
        Path logs = Files.createDirectories(folder.resolve(scenario.name()));
        Consumer<String> log = line -> out.accept(scenario.name() + ": " + line);
        log.accept("starting, logs in " + logs);
        AtomicReference<@Nullable Verdict> verdict = new AtomicReference<>();
        ChildProcess child =
                ChildProcess.start(new ProcessBuilder(command.apply(logs)), logs.resolve("scenario.log"), line -> {
                    if (verdict.get() == null) {
                        Verdict.parse(line).ifPresentOrElse(verdict::set, () -> log.accept(line));
                    }
                });
        Process process = child.process();
        if (!process.waitFor(deadline.toMillis(), TimeUnit.MILLISECONDS)) {
            ThreadDumps.write(process.toHandle(), logs, log);
            stop(process);
            return new Verdict(Verdict.Kind.STALLED, "it did not end within " + deadline.toSeconds() + " s");
        }
        new Await().until(child.logged()::isDone, CLEAN_UP_SECONDS);
        return Objects.requireNonNullElse(
                verdict.get(), new Verdict(Verdict.Kind.NONE, "its process ended with code " + process.exitValue()));
    }

    private static void stop(Process process) throws IOException, InterruptedException {
        List<ProcessHandle> all = Processes.tree(process.toHandle());
        process.getOutputStream().close();
        process.waitFor(CLEAN_UP_SECONDS, TimeUnit.SECONDS);
        all.forEach(ProcessHandle::destroyForcibly);
    }

    private static String row(String name, String verdict, String seconds, String reason) {
        return "%-24s %-10s %7s  %s".formatted(name, verdict, seconds, reason).stripTrailing();
    }

    private static String secondsSince(long nanos) {
        return String.valueOf(TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - nanos));
    }
}
