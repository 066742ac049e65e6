package dev.bourse.cli.supervise;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.random.RandomGenerator;

/**
 * Runs the processes of a plan. It starts the first process alone, so that the others can join it. It restarts
 * processes that end or do not respond. If a process fails too often, it stops the whole cluster. All work is done on
 * one thread.
 */
final class Supervisor {
    static final int STOPPED_AFTER_FAILURES = 2;

    /** Maximum time for all processes to end. */
    private static final long END_MILLIS = 12_000;

    /** Number of consecutive failed health checks after which a process is killed. */
    static final int MAX_FAILED_CHECKS = 6;

    private final ClusterPlan plan;
    private final MemberProcesses processes;
    private final ConsoleEvents events;
    private final Function<String, CompletableFuture<Boolean>> healthCheck;
    private final long probeMillis;
    private final List<SupervisedProcess> children = new ArrayList<>();
    private final int startsAtOnce = Math.max(1, Runtime.getRuntime().availableProcessors());
    /** Output of the processes is ignored after the supervisor has ended. */
    private final ScheduledExecutorService loop = new ScheduledThreadPoolExecutor(
            1,
            task -> Thread.ofPlatform().name("supervisor").daemon().unstarted(task),
            new ThreadPoolExecutor.DiscardPolicy());

    private final CompletableFuture<Integer> finished = new CompletableFuture<>();
    private boolean stopping;
    private boolean allUpReported;
    private int code;

    /**
     * @param healthCheck checks the health of a process by its management address
     * @param probeMillis interval between two checks in milliseconds
     */
    Supervisor(
            ClusterPlan plan,
            MemberProcesses processes,
            RestartPolicy.Limits limits,
            RandomGenerator random,
            ConsoleEvents events,
            Function<String, CompletableFuture<Boolean>> healthCheck,
            long probeMillis) {
        this.plan = plan;
        this.processes = processes;
        this.events = events;
        this.healthCheck = healthCheck;
        this.probeMillis = probeMillis;
        plan.members()
                .forEach(member -> children.add(new SupervisedProcess(member, new RestartPolicy(limits, random))));
    }

    /** Starts the processes. The future has the exit code when all processes have ended. */
    CompletableFuture<Integer> start() {
        loop.execute(() -> {
            events.starting(plan);
            startMore();
        });
        loop.scheduleWithFixedDelay(this::probe, probeMillis, probeMillis, TimeUnit.MILLISECONDS);
        return finished;
    }

    /** Stops all processes, and kills those that do not end in time. */
    CompletableFuture<Integer> end() {
        loop.execute(this::endAll);
        return finished;
    }

    /** Kills all running processes at once. */
    void kill() {
        children.forEach(SupervisedProcess::kill);
    }

    /** Starts further processes, at most one for each processor at the same time. */
    private void startMore() {
        // The history starts first, because the logs do not keep ticks for it.
        List<SupervisedProcess> ordered = children.stream()
                .sorted(Comparator.comparing(child -> !child.member().group().equals(ClusterPlan.HISTORY)))
                .toList();
        for (SupervisedProcess child : ordered) {
            long starting =
                    children.stream().filter(SupervisedProcess::isStarting).count();
            boolean alone = children.stream().noneMatch(SupervisedProcess::hasJoined);
            if (stopping || starting >= (alone ? 1 : startsAtOnce)) {
                return;
            }
            if (child.isNew() && !waitsForExchange(child)) {
                start(child);
            }
        }
    }

    /** The simulated participants list their stocks at the start, so they need the exchange. */
    private boolean waitsForExchange(SupervisedProcess child) {
        return child.member().group().equals(TradingLayout.TRADING)
                && children.stream()
                        .anyMatch(other -> other.member().group().equals(TradingLayout.EXCHANGE) && !other.isUp());
    }

    private void start(SupervisedProcess child) {
        if (stopping) {
            return;
        }
        try {
            child.started(
                    processes.start(
                            child.member(),
                            line -> loop.execute(() -> onLine(child, line)),
                            dead -> loop.execute(() -> died(child, dead))),
                    now());
        } catch (IOException failure) {
            events.cannotStart(child.member().name(), String.valueOf(failure.getMessage()));
            stopAfterFailure();
        }
    }

    private void onLine(SupervisedProcess child, String line) {
        switch (child.onLine(line)) {
            case JOINED -> startMore();
            case UP -> {
                startMore();
                events.up(
                        child.member().name(),
                        child.pid(),
                        now() - child.startedAt(),
                        child.management(),
                        child.page());
                if (!allUpReported && children.stream().allMatch(SupervisedProcess::isUp)) {
                    allUpReported = true;
                    events.allUp(children.stream()
                            .map(SupervisedProcess::page)
                            .filter(page -> !page.isEmpty())
                            .toList());
                }
            }
            case SIGN_IN -> events.print(line);
            case NOTHING -> {
                // Other lines are only written to the log.
            }
        }
    }

    private void probe() {
        children.stream().filter(child -> !stopping && child.isUp()).forEach(child -> {
            long pid = child.pid();
            healthCheck.apply(child.management()).thenAccept(alive -> loop.execute(() -> probed(child, pid, alive)));
        });
    }

    /** Handles the result of a health check. The process may have been restarted in the meantime. */
    private void probed(SupervisedProcess child, long pid, boolean alive) {
        if (!stopping && child.pid() == pid && child.isSilent(alive, MAX_FAILED_CHECKS)) {
            events.silent(child.member().name());
            child.kill();
        }
    }

    private void died(SupervisedProcess child, Process dead) {
        boolean neverUp = child.wasNeverUp();
        child.ended();
        if (stopping) {
            finishWhenAllEnded();
            return;
        }
        OptionalLong pause = child.policy().died(now());
        boolean refused = neverUp && dead.exitValue() == 1 && child.refusedToStart();
        if (refused || pause.isEmpty()) {
            events.failed(
                    child.member().name(), dead.exitValue(), child.policy().deaths(), child.lastLine());
            stopAfterFailure();
            return;
        }
        events.died(child.member().name(), dead.exitValue(), child.policy().deaths(), pause.getAsLong());
        loop.schedule(() -> start(child), pause.getAsLong(), TimeUnit.MILLISECONDS);
        startMore();
    }

    private void stopAfterFailure() {
        code = STOPPED_AFTER_FAILURES;
        endAll();
    }

    /** All end at once. Otherwise the last ones would take over partitions whose data has left with the first ones. */
    private void endAll() {
        if (stopping) {
            return;
        }
        stopping = true;
        events.stopping(
                (int) children.stream().filter(SupervisedProcess::isRunning).count());
        loop.schedule(this::killRemaining, END_MILLIS, TimeUnit.MILLISECONDS);
        children.forEach(SupervisedProcess::requestEnd);
        finishWhenAllEnded();
    }

    private void killRemaining() {
        children.stream().filter(SupervisedProcess::isRunning).forEach(child -> {
            events.killed(child.member().name());
            child.kill();
        });
    }

    private void finishWhenAllEnded() {
        if (children.stream().anyMatch(SupervisedProcess::isRunning) || finished.isDone()) {
            return;
        }
        events.ended();
        finished.complete(code);
        loop.shutdown();
    }

    private static long now() {
        return TimeUnit.NANOSECONDS.toMillis(System.nanoTime());
    }
}
