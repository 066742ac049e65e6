package dev.bourse.crashtest.command;

import dev.bourse.crashtest.report.CrashReport;
import dev.bourse.crashtest.report.SearchEnd;
import dev.bourse.platform.time.Clock;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/** Shows the progress of a search, and stops it when its time is up or the JVM gets a signal. Thread-safe. */
final class SearchTimer implements AutoCloseable {
    private static final long PROGRESS_SECONDS = 15;

    /** The part of the budget that is kept for stopping the runs and writing the report, at most a quarter. */
    private static final Duration RESERVE = Duration.ofSeconds(10);

    private static final long MAX_SHUTDOWN_SECONDS = 30;

    private final Optional<Duration> budget;
    private final Consumer<String> out;
    private final long startNanos = Clock.SYSTEM.monotonicNanos();
    private final ScheduledExecutorService timers = Executors.newSingleThreadScheduledExecutor(
            Thread.ofPlatform().daemon().name("search-timer").factory());
    private final CompletableFuture<SearchEnd> end = new CompletableFuture<>();
    private final CompletableFuture<Integer> exitCode = new CompletableFuture<>();
    private final Thread hook = new Thread(this::interrupt, "stop-search");
    private Duration searchStart = Duration.ZERO;
    private int seeds;
    private int done;

    SearchTimer(Optional<Duration> budget, Consumer<String> out) {
        this.budget = budget;
        this.out = out;
    }

    /** Starts the timers and handles signals. {@code cancel} must make the search return promptly. */
    void start(Runnable cancel) {
        var _ = end.thenRun(cancel);
        Runtime.getRuntime().addShutdownHook(hook);
        var _ = timers.scheduleWithFixedDelay(this::showProgress, PROGRESS_SECONDS, PROGRESS_SECONDS, TimeUnit.SECONDS);
        budget.ifPresent(limit -> {
            long reserve = Math.min(RESERVE.toMillis(), limit.toMillis() / 4);
            var _ = timers.schedule(
                    () -> end.complete(SearchEnd.OUT_OF_TIME),
                    limit.minus(elapsed()).toMillis() - reserve,
                    TimeUnit.MILLISECONDS);
        });
    }

    /** Keeps the JVM alive until the report is written, and replaces the signal's exit code with the report's. */
    private void interrupt() {
        end.complete(SearchEnd.INTERRUPTED);
        Runtime.getRuntime()
                .halt(exitCode.completeOnTimeout(CrashReport.UNTESTED, MAX_SHUTDOWN_SECONDS, TimeUnit.SECONDS)
                        .join());
    }

    synchronized void beginSearch(int count) {
        seeds = count;
        searchStart = elapsed();
        showProgress();
    }

    synchronized void seedDone() {
        done++;
    }

    private synchronized void showProgress() {
        if (end.isDone()) {
            return;
        }
        String stage = seeds == 0 ? "running without faults" : done + " of " + seeds + " seeds";
        String estimate = done == 0
                ? ""
                : ", about "
                        + format(elapsed().minus(searchStart).dividedBy(done).multipliedBy(seeds - done))
                        + " remaining";
        String left = budget.map(limit -> ", " + format(limit.minus(elapsed())) + " left in the budget")
                .orElse("");
        out.accept("Progress after " + format(elapsed()) + ": " + stage + estimate + left + ".");
    }

    private static String format(Duration time) {
        return (time.toMinutes() > 0 ? time.toMinutes() + "m " : "") + time.toSecondsPart() + "s";
    }

    private Duration elapsed() {
        return Duration.ofNanos(Clock.SYSTEM.monotonicNanos() - startNanos);
    }

    /** Marks the search as over, and returns what has ended it. */
    SearchEnd finish() {
        end.complete(SearchEnd.FINISHED);
        return end.join();
    }

    /** Lets a JVM that has received a signal exit with this code, and returns the code. */
    int exitWith(int code) {
        exitCode.complete(code);
        return code;
    }

    @Override
    public void close() {
        timers.shutdownNow();
        exitCode.complete(CrashReport.UNTESTED);
        try {
            Runtime.getRuntime().removeShutdownHook(hook);
        } catch (IllegalStateException ignored) {
            // The hook is running, and ends the JVM.
        }
    }
}
