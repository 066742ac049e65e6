package dev.bourse.crashtest;

import dev.bourse.crashtest.verdict.Trial;
import dev.bourse.sandbox.Sandbox;
import dev.bourse.sandbox.SandboxOptions;
import dev.bourse.sandbox.seal.ProgramNetwork;
import io.vertx.core.Future;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/**
 * A pool of sandboxes for runs, each with the network of its program. It resets and reuses them, which is far cheaper
 * than starting one. Safe for all threads.
 */
public final class SandboxPool implements AutoCloseable {
    private static final long SIGNAL_DELAY_MILLIS = 200;

    private final SandboxOptions options;
    private final ProgramNetwork.Opener networks;
    private final Queue<Sandbox> all = new ConcurrentLinkedQueue<>();
    private final Queue<ProgramNetwork> opened = new ConcurrentLinkedQueue<>();
    private final Queue<Member> idleMoving = new ConcurrentLinkedQueue<>();
    private final Queue<Member> idlePaused = new ConcurrentLinkedQueue<>();
    private final Set<Thread> borrowers = new HashSet<>();
    private final CountDownLatch cancelled = new CountDownLatch(1);

    /** A sandbox, and the network in which a program reaches it. */
    public record Member(Sandbox sandbox, ProgramNetwork network) {}

    /** A pool that starts sandboxes when they are needed. Each trial sets their seed, and whether they are paused. */
    public SandboxPool(SandboxOptions options, ProgramNetwork.Opener networks) {
        this.options = options;
        this.networks = networks;
    }

    /** Starts a further sandbox, which the pool does not lend, but stops with the others. Blocks. */
    public Member start(Trial trial, boolean page) {
        Sandbox sandbox = await(Sandbox.start(
                options.withSeed(trial.seed()).withPaused(trial.paused()).withPage(page)));
        all.add(sandbox);
        try {
            ProgramNetwork network = networks.open(sandbox);
            opened.add(network);
            return new Member(sandbox, network);
        } catch (IOException unopened) {
            throw new UncheckedIOException(unopened);
        }
    }

    /** Interrupts all runs and prevents new ones. Each throws {@link CancellationException} instead of a result. */
    public synchronized void cancel() {
        if (cancelled.getCount() > 0) {
            cancelled.countDown();
            borrowers.forEach(Thread::interrupt);
        }
    }

    /** Waits briefly, because a signal to the process group can kill a program just before it cancels the pool. */
    void awaitPendingSignal() throws InterruptedException {
        var _ = cancelled.await(SIGNAL_DELAY_MILLIS, TimeUnit.MILLISECONDS);
    }

    /** Blocks while the work uses a sandbox, which it must reset for a run. */
    <T> T lend(Trial trial, Function<Member, T> work) {
        enter();
        try {
            return withMember(trial, work);
        } finally {
            leave();
        }
    }

    private synchronized void enter() {
        requireActive();
        borrowers.add(Thread.currentThread());
    }

    private synchronized void leave() {
        borrowers.remove(Thread.currentThread());
        requireActive();
    }

    private void requireActive() {
        if (cancelled.getCount() == 0) {
            // The thread may still have to write the report.
            var _ = Thread.interrupted();
            throw new CancellationException("the crash test was stopped");
        }
    }

    private <T> T withMember(Trial trial, Function<Member, T> work) {
        Queue<Member> idle = trial.paused() ? idlePaused : idleMoving;
        Member member = Objects.requireNonNullElseGet(idle.poll(), () -> start(trial, /* page= */ false));
        try {
            return work.apply(member);
        } finally {
            await(member.sandbox().market().pause());
            idle.add(member);
        }
    }

    /** The calls that were refused in any run because an API lacks something, sorted. */
    public List<String> unsupportedCalls() {
        return all.stream()
                .flatMap(sandbox -> sandbox.unsupportedCalls().stream())
                .map(call -> call.replaceFirst(" \\(\\d+ times\\)$", ""))
                .distinct()
                .sorted()
                .toList();
    }

    /** The text without the keys that the program has used in any run. */
    public String mask(String text) {
        String masked = text;
        for (Sandbox sandbox : all) {
            masked = sandbox.front().keys().mask(masked);
        }
        return masked;
    }

    /** Waits for a sandbox, on the thread of a run. An interrupt waits too, so that nothing is left half done. */
    static <T> T await(Future<T> future) {
        return future.toCompletionStage().toCompletableFuture().join();
    }

    @Override
    public void close() throws IOException {
        try {
            for (ProgramNetwork network : opened) {
                network.close();
            }
        } finally {
            await(Future.join(all.stream().map(Sandbox::stop).toList()));
        }
    }
}
