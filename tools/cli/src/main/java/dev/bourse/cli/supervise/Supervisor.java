package dev.bourse.cli.supervise;

import dev.bourse.admin.users.FirstPassword;
import dev.bourse.cli.cluster.GroupProcess;
import dev.bourse.cli.cluster.LocalCluster;
import dev.bourse.gateway.GatewayGroup;
import dev.bourse.standalone.participants.ParticipantsGroup;
import java.io.UncheckedIOException;
import java.util.Comparator;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;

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
    private static final int MAX_FAILED_CHECKS = 6;

    private static final long REMINDER_SECONDS = 30;
    private static final String WEB = "web";

    private final ClusterPlan plan;
    private final LocalCluster cluster;
    private final Function<ClusterPlan.Member, List<String>> commands;
    private final ConsoleEvents events;
    private final Function<GroupProcess, CompletableFuture<Boolean>> healthCheck;
    private final long probeMillis;
    private final List<Child> children;
    private final int startsAtOnce = Runtime.getRuntime().availableProcessors();

    /** Output of the processes is ignored after the supervisor has ended. */
    private final ScheduledExecutorService loop = new ScheduledThreadPoolExecutor(
            1,
            task -> Thread.ofPlatform().name("supervisor").daemon().unstarted(task),
            new ThreadPoolExecutor.DiscardPolicy());

    private final CompletableFuture<Integer> finished = new CompletableFuture<>();
    private boolean stopping;
    private boolean allUpReported;
    private int code;

    /** In the order in which a process passes through them. */
    private enum Phase {
        NEW,
        STARTING,
        JOINED,
        UP,
        ENDED
    }

    /** A member of the plan, through all its restarts. */
    private static final class Child {
        final ClusterPlan.Member member;
        final RestartPolicy policy;
        Phase phase = Phase.NEW;
        boolean everUp;
        int failedChecks;

        Child(ClusterPlan.Member member, RestartPolicy policy) {
            this.member = member;
            this.policy = policy;
        }

        boolean is(String group) {
            return member.group().equals(group);
        }
    }

    /**
     * @param commands the command line of a member, with its settings
     * @param policies makes the restart policy of a member
     * @param probeMillis interval between two health checks in milliseconds
     */
    Supervisor(
            ClusterPlan plan,
            LocalCluster cluster,
            Function<ClusterPlan.Member, List<String>> commands,
            Supplier<RestartPolicy> policies,
            ConsoleEvents events,
            Function<GroupProcess, CompletableFuture<Boolean>> healthCheck,
            long probeMillis) {
        this.plan = plan;
        this.cluster = cluster;
        this.commands = commands;
        this.events = events;
        this.healthCheck = healthCheck;
        this.probeMillis = probeMillis;
        // The history starts first, because the logs do not retain ticks for it before it has started.
        children = plan.members().stream()
                .map(member -> new Child(member, policies.get()))
                .sorted(Comparator.comparing(child -> !child.is(ClusterPlan.HISTORY)))
                .toList();
    }

    /** Starts the processes. The future has the exit code when all processes have ended. */
    CompletableFuture<Integer> start() {
        loop.execute(() -> {
            events.starting(plan);
            startMore();
        });
        loop.scheduleWithFixedDelay(this::probe, probeMillis, probeMillis, TimeUnit.MILLISECONDS);
        loop.scheduleWithFixedDelay(this::remind, REMINDER_SECONDS, REMINDER_SECONDS, TimeUnit.SECONDS);
        return finished;
    }

    /** Stops all processes, and kills those that do not end in time. */
    CompletableFuture<Integer> end() {
        loop.execute(this::endAll);
        return finished;
    }

    /** Kills all running processes at once. */
    void kill() {
        cluster.close();
    }

    /** Starts further processes, at most one for each processor at the same time. */
    private void startMore() {
        for (Child child : children) {
            boolean alone = in(Phase.JOINED, Phase.UP).isEmpty();
            if (stopping || in(Phase.STARTING).size() >= (alone ? 1 : startsAtOnce)) {
                return;
            }
            if (child.phase == Phase.NEW && !waitsForExchange(child) && !waitsForMarket(child)) {
                start(child);
            }
        }
    }

    /** The simulated participants list their stocks at the start, so they need the exchange. */
    private boolean waitsForExchange(Child child) {
        return child.is(TradingLayout.TRADING)
                && children.stream().anyMatch(other -> other.is(TradingLayout.EXCHANGE) && other.phase != Phase.UP);
    }

    /** Web waits for the market, or the page would show trading as closed. It starts earlier only for the quorum. */
    private boolean waitsForMarket(Child child) {
        return child.is(WEB)
                && plan.hasQuorumWithout(WEB)
                && children.stream().anyMatch(other -> other.is(TradingLayout.TRADING) && !other.everUp);
    }

    private void remind() {
        List<String> names = in(Phase.STARTING, Phase.JOINED).stream()
                .map(child -> child.member.name())
                .toList();
        if (!stopping && !names.isEmpty()) {
            events.waiting(names);
        }
    }

    private void start(Child child) {
        if (stopping) {
            return;
        }
        try {
            long began = now();
            GroupProcess process = cluster.start(child.member.name(), commands.apply(child.member), this::onLine);
            child.phase = Phase.STARTING;
            child.failedChecks = 0;
            process.joined().thenRunAsync(() -> advance(child, Phase.JOINED), loop);
            process.up().thenRunAsync(() -> up(child, process, began), loop);
            process.ended().thenAcceptAsync(exitCode -> died(child, process, exitCode), loop);
        } catch (UncheckedIOException failure) {
            events.cannotStart(child.member.name(), String.valueOf(failure.getMessage()));
            stopAfterFailure();
        }
    }

    /** All other lines are only written to the log. */
    private void onLine(String line) {
        if (line.startsWith(FirstPassword.SIGN_IN)
                || line.startsWith(GatewayGroup.MARKET)
                || line.startsWith(ParticipantsGroup.TROUBLE)) {
            loop.execute(() -> events.print(line));
        }
    }

    private void advance(Child child, Phase phase) {
        if (phase.compareTo(child.phase) > 0) {
            child.phase = phase;
            startMore();
        }
    }

    private void up(Child child, GroupProcess process, long began) {
        child.everUp = true;
        advance(child, Phase.UP);
        events.up(process, now() - began);
        if (!allUpReported && in(Phase.UP).size() == children.size()) {
            allUpReported = true;
            events.allUp(cluster.pages());
        }
    }

    private void probe() {
        for (Child child : stopping ? List.<Child>of() : in(Phase.UP)) {
            GroupProcess process = cluster.get(child.member.name());
            healthCheck.apply(process).thenAcceptAsync(live -> probed(child, process, live), loop);
        }
    }

    /** Handles the result of a health check. The process may have ended in the meantime. */
    private void probed(Child child, GroupProcess process, boolean live) {
        if (stopping || !process.isAlive()) {
            return;
        }
        child.failedChecks = live ? 0 : child.failedChecks + 1;
        if (child.failedChecks == MAX_FAILED_CHECKS) {
            events.silent(process.name());
            process.kill();
        }
    }

    private void died(Child child, GroupProcess process, int exitCode) {
        child.phase = Phase.ENDED;
        if (stopping) {
            finishWhenAllEnded();
            return;
        }
        OptionalLong pause = child.policy.died(now());
        String lastLine = process.lastLines().reversed().stream()
                .filter(line -> !line.isBlank())
                .findFirst()
                .orElse("none");
        boolean refused = !child.everUp && exitCode == 1 && lastLine.startsWith("bourse: ");
        if (refused || pause.isEmpty()) {
            events.failed(process.name(), exitCode, child.policy.deaths(), lastLine);
            stopAfterFailure();
            return;
        }
        events.died(process.name(), exitCode, child.policy.deaths(), pause.getAsLong());
        loop.schedule(() -> start(child), pause.getAsLong(), TimeUnit.MILLISECONDS);
        startMore();
    }

    private void stopAfterFailure() {
        code = STOPPED_AFTER_FAILURES;
        endAll();
    }

    /**
     * All processes end at once. Otherwise the last ones would take over partitions whose data was lost with the first
     * ones.
     */
    private void endAll() {
        if (stopping) {
            return;
        }
        stopping = true;
        events.stopping(running().size());
        loop.schedule(this::killRemaining, END_MILLIS, TimeUnit.MILLISECONDS);
        running().forEach(GroupProcess::requestEnd);
        finishWhenAllEnded();
    }

    private void killRemaining() {
        running().forEach(process -> {
            events.killed(process.name());
            process.kill();
        });
    }

    private void finishWhenAllEnded() {
        if (running().isEmpty() && !finished.isDone()) {
            events.ended();
            finished.complete(code);
            loop.shutdown();
        }
    }

    private List<GroupProcess> running() {
        return in(Phase.STARTING, Phase.JOINED, Phase.UP).stream()
                .map(child -> cluster.get(child.member.name()))
                .toList();
    }

    private List<Child> in(Phase... phases) {
        return children.stream()
                .filter(child -> List.of(phases).contains(child.phase))
                .toList();
    }

    private static long now() {
        return TimeUnit.NANOSECONDS.toMillis(System.nanoTime());
    }
}
