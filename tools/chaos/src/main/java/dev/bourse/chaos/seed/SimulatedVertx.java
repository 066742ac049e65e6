package dev.bourse.chaos.seed;

import io.netty.channel.EventLoop;
import io.netty.util.concurrent.ScheduledFuture;
import io.vertx.core.Deployable;
import io.vertx.core.Future;
import io.vertx.core.Handler;
import io.vertx.core.Promise;
import io.vertx.core.Timer;
import io.vertx.core.Vertx;
import io.vertx.core.WorkerExecutor;
import io.vertx.core.eventbus.EventBus;
import io.vertx.core.impl.future.FutureImpl;
import io.vertx.core.impl.future.PromiseImpl;
import io.vertx.core.internal.ContextInternal;
import io.vertx.core.internal.PromiseInternal;
import io.vertx.core.internal.VertxInternal;
import io.vertx.core.shareddata.LocalMap;
import io.vertx.core.shareddata.SharedData;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.CancellationException;
import java.util.concurrent.Delayed;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * The Vert.x of one process. Each verticle has an event loop of its own, so the seed decides how their events
 * interleave. Futures are those of Vert.x. An exception that Vert.x would only log fails the run. The methods are
 * called through {@link PartialStub}.
 */
final class SimulatedVertx {
    private static final long MAX_WORK_NANOS = 1_000_000;

    private final World world;
    private final SimulatedProcess process;
    private final VertxInternal api = PartialStub.of(VertxInternal.class, this);
    private final Map<Long, Loop> timers = new HashMap<>();
    private final Map<String, Loop> deployments = new HashMap<>();
    private final Map<String, LocalMap<Object, Object>> maps = new HashMap<>();
    private final Loop root;
    private final EventBus bus;
    private @Nullable Loop current;
    private long ids;

    SimulatedVertx(World world, SimulatedProcess process) {
        this.world = world;
        this.process = process;
        root = new Loop(null);
        bus = world.bus().join(process, this);
    }

    Vertx api() {
        return api;
    }

    /** The running context, or else that of the process. */
    Loop loop() {
        return current == null ? root : current;
    }

    ContextInternal getOrCreateContext() {
        return loop().context;
    }

    EventBus eventBus() {
        return bus;
    }

    boolean isClustered() {
        return true;
    }

    void runOnContext(Handler<@Nullable Void> action) {
        loop().runOnContext(action);
    }

    <T> Future<T> executeBlocking(Callable<T> work) {
        return loop().executeBlocking(work, true);
    }

    <T> Future<T> executeBlocking(Callable<T> work, boolean ordered) {
        return loop().executeBlocking(work, ordered);
    }

    WorkerExecutor createSharedWorkerExecutor(String name, int threads) {
        return PartialStub.of(WorkerExecutor.class, this);
    }

    SharedData sharedData() {
        return PartialStub.of(SharedData.class, this);
    }

    LocalMap<Object, Object> getLocalMap(String name) {
        return maps.computeIfAbsent(name, absent -> PartialStub.of(LocalMap.class, new Entries(new LinkedHashMap<>())));
    }

    long setTimer(long millis, Handler<Long> handler) {
        return loop().schedule(millis, 0, handler);
    }

    long setPeriodic(long millis, Handler<Long> handler) {
        return loop().schedule(millis, millis, handler);
    }

    long setPeriodic(long firstMillis, long millis, Handler<Long> handler) {
        return loop().schedule(firstMillis, millis, handler);
    }

    boolean cancelTimer(long id) {
        return timers.remove(id) != null;
    }

    Timer timer(long delay, TimeUnit unit) {
        return new FutureTimer(loop(), unit.toMillis(delay));
    }

    Future<String> deployVerticle(Deployable verticle) {
        Loop parent = loop();
        Loop own = new Loop(verticle);
        Promise<String> deployed = parent.promise();
        own.run(() -> attempt(() -> verticle.deploy(own.context)).onComplete(started -> {
            if (started.succeeded()) {
                deployments.put(own.id, own);
                parent.children.add(own.id);
                deployed.complete(own.id);
            } else {
                own.closed = true;
                deployed.fail(started.cause());
            }
        }));
        return deployed.future();
    }

    /** Stops the children and the verticle, and then ends its timers and consumers. */
    Future<Void> undeploy(String id) {
        Promise<Void> ended = loop().promise();
        Loop own = deployments.remove(id);
        if (own == null || own.verticle == null) {
            return Future.failedFuture(new IllegalStateException("Unknown deployment"));
        }
        Deployable verticle = own.verticle;
        Future.join(own.children.stream()
                        .filter(deployments::containsKey)
                        .map(this::undeploy)
                        .toList())
                .onComplete(children -> own.run(() -> attempt(() -> verticle.undeploy(own.context))
                        .onComplete(stopped -> own.closed = true)
                        .<Void>mapEmpty()
                        .onComplete(ended)));
        return ended.future();
    }

    private Future<?> attempt(Callable<Future<?>> step) {
        try {
            return step.call().onFailure(this::noticeAssertion);
        } catch (Exception failure) {
            return Future.failedFuture(failure);
        }
    }

    private void noticeAssertion(Throwable failure) {
        if (failure instanceof AssertionError) {
            world.unhandled(failure);
        }
    }

    /** A context with its event loop. */
    final class Loop {
        private final ContextInternal context = PartialStub.of(ContextInternal.class, this);
        private final SimulatedProcess.Lane events = process.lane();
        private final SimulatedProcess.Lane orderedWork = process.lane();
        private final String id = "deployment-" + ids++;
        private final List<String> children = new ArrayList<>();
        private final List<@Nullable Loop> interrupted = new ArrayList<>();
        private final @Nullable Deployable verticle;
        private boolean closed;
        private boolean working;

        private Loop(@Nullable Deployable verticle) {
            this.verticle = verticle;
        }

        /** Whether its verticle was undeployed. */
        boolean isClosed() {
            return closed;
        }

        VertxInternal owner() {
            return api;
        }

        String deploymentID() {
            return id;
        }

        <T> PromiseInternal<T> promise() {
            return new PromiseImpl<>(context);
        }

        boolean isRunningOnContext() {
            return current == this && !working;
        }

        void runOnContext(Handler<@Nullable Void> action) {
            run(() -> action.handle(null));
        }

        void execute(Runnable task) {
            run(task);
        }

        @Nullable
        ContextInternal beginDispatch() {
            interrupted.add(current);
            current = this;
            return null;
        }

        void endDispatch(@Nullable ContextInternal previous) {
            current = interrupted.removeLast();
        }

        void reportException(Throwable failure) {
            world.unhandled(failure);
        }

        /** Futures use it for their timeouts. */
        EventLoop nettyEventLoop() {
            return PartialStub.of(EventLoop.class, this);
        }

        ScheduledFuture<?> schedule(Runnable task, long delay, TimeUnit unit) {
            return PartialStub.of(
                    ScheduledFuture.class, new Timeout(root.schedule(unit.toMillis(delay), 0, due -> run(task))));
        }

        <T> Future<T> executeBlocking(Callable<T> work, boolean ordered) {
            Promise<T> result = promise();
            (ordered ? orderedWork : process.lane()).add(world.random().nextLong(MAX_WORK_NANOS), () -> {
                working = true;
                try {
                    dispatch(() -> work(work, result));
                } finally {
                    working = false;
                }
            });
            return result.future();
        }

        void run(Runnable task) {
            events.add(() -> dispatch(task));
        }

        void dispatch(Runnable task) {
            beginDispatch();
            try {
                task.run();
            } finally {
                endDispatch(null);
            }
        }

        private <T> void work(Callable<T> work, Promise<T> result) {
            try {
                result.complete(work.call());
            } catch (Exception failure) {
                result.fail(failure);
            }
        }

        private long schedule(long millis, long periodMillis, Handler<Long> handler) {
            if (millis < 1 && periodMillis < 1) {
                throw new IllegalArgumentException("Cannot schedule a timer with delay < 1 ms");
            }
            long timer = ids++;
            timers.put(timer, this);
            fireAt(world.now() + TimeUnit.MILLISECONDS.toNanos(millis), timer, periodMillis, handler);
            return timer;
        }

        /** A periodic timer has a fixed rate, so it catches up after a pause. */
        private void fireAt(long due, long timer, long periodMillis, Handler<Long> handler) {
            process.after(Duration.ofNanos(due - world.now()), () -> {
                if (closed || !timers.containsKey(timer)) {
                    return;
                }
                if (periodMillis > 0) {
                    fireAt(due + TimeUnit.MILLISECONDS.toNanos(periodMillis), timer, periodMillis, handler);
                } else {
                    timers.remove(timer);
                }
                dispatch(() -> handler.handle(timer));
            });
        }
    }

    private final class Timeout {
        private final long id;

        Timeout(long id) {
            this.id = id;
        }

        @SuppressWarnings({"UnusedMethod", "UnusedVariable"})
        boolean cancel(boolean interrupt) {
            return cancelTimer(id);
        }
    }

    private final class FutureTimer extends FutureImpl<@Nullable Void> implements Timer {
        private final long id;
        private final long due;

        FutureTimer(Loop loop, long millis) {
            super(loop.context);
            id = loop.schedule(millis, 0, over -> tryComplete(null));
            due = world.now() + TimeUnit.MILLISECONDS.toNanos(millis);
        }

        @Override
        public boolean cancel() {
            return cancelTimer(id) && tryFail(new CancellationException());
        }

        @Override
        public long getDelay(TimeUnit unit) {
            return unit.convert(due - world.now(), TimeUnit.NANOSECONDS);
        }

        @Override
        public int compareTo(Delayed other) {
            return Long.compare(getDelay(TimeUnit.NANOSECONDS), other.getDelay(TimeUnit.NANOSECONDS));
        }
    }

    /** A map of shared data. */
    record Entries(Map<Object, Object> entries) {
        @Nullable
        Object get(Object key) {
            return entries.get(key);
        }

        @Nullable
        Object put(Object key, Object value) {
            return entries.put(key, value);
        }

        @Nullable
        Object remove(Object key) {
            return entries.remove(key);
        }

        void forEach(BiConsumer<Object, Object> action) {
            entries.forEach(action);
        }
    }
}
