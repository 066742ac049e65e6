package dev.bourse.fix;

import dev.bourse.exchange.output.ClientRuntime;
import io.vertx.core.Context;
import io.vertx.core.Handler;
import io.vertx.core.Vertx;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.random.RandomGenerator;
import org.agrona.ErrorHandler;
import org.agrona.concurrent.Agent;
import org.agrona.concurrent.AgentInvoker;

/** A context and the threads beside it, which work only during {@link #run}. Its timers never fire. */
public final class ManualLoop implements ClientRuntime {
    private final ArrayDeque<Runnable> tasks = new ArrayDeque<>();
    private final List<AgentInvoker> agents = new ArrayList<>();
    private long nanos;

    /** A context that can only run tasks and name its owner. */
    public Context context() {
        Vertx owner = proxy(Vertx.class, (self, method, arguments) -> switch (method.getName()) {
            case "setTimer" -> 0L;
            case "cancelTimer" -> true;
            default -> throw new AssertionError(method);
        });
        return proxy(Context.class, (self, method, arguments) -> switch (method.getName()) {
            case "owner" -> owner;
            case "runOnContext" -> tasks.add(() -> ((Handler<?>) arguments[0]).handle(null));
            default -> throw new AssertionError(method);
        });
    }

    /** Returns when neither the context nor a thread has work. */
    public void run() {
        do {
            while (!tasks.isEmpty()) {
                tasks.remove().run();
            }
        } while (agents.stream().mapToInt(AgentInvoker::invoke).sum() > 0 || !tasks.isEmpty());
    }

    /** Moves the clock forward. */
    public void pass(Duration time) {
        nanos += time.toNanos();
    }

    @Override
    public long nanoTime() {
        return nanos;
    }

    @Override
    public RandomGenerator random() {
        return new SplittableRandom(1);
    }

    @Override
    public void runOnce(String name, Runnable task) {
        tasks.add(task);
    }

    @Override
    public Runnable repeat(Agent agent, Duration maxPause, ErrorHandler errors) {
        AgentInvoker invoker = new AgentInvoker(errors, null, agent);
        invoker.start();
        agents.add(invoker);
        return invoker::close;
    }

    private static <T> T proxy(Class<T> type, InvocationHandler methods) {
        return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, methods));
    }
}
