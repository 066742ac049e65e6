package dev.bourse.sandbox.front;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bourse.sandbox.Sandbox;
import dev.bourse.sandbox.scenario.SandboxTrader;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.regex.Pattern;

/** A program that buys one stock over one protocol, and keeps all that it receives as text. */
abstract class FaultedProgram implements AutoCloseable {
    static final String SYMBOL = "AERO01";
    static final String BROKEN = "the connection broke";

    final Sandbox sandbox;
    final SandboxTrader trader;
    private final List<String> inbox = new ArrayList<>();

    FaultedProgram(Sandbox sandbox, SandboxTrader trader) {
        this.sandbox = sandbox;
        this.trader = trader;
    }

    /**
     * Returns when reports and changes of the book are subscribed to, on new connections if the old ones have ended.
     */
    abstract void connect();

    /** Each order is for 20 shares. The future has the answer, or {@link #BROKEN}. */
    abstract Future<String> buy(String id, String price);

    abstract Future<String> cancel(String id);

    abstract Future<String> replace(String id, String price);

    abstract Future<String> query(String id);

    /** The future has all messages of the answer. */
    abstract Future<String> openOrders();

    @Override
    public void close() {}

    final synchronized void receive(String message) {
        inbox.add(message);
        notifyAll();
    }

    final synchronized void forget() {
        inbox.clear();
    }

    /** The messages so far in which each of the patterns occurs. */
    final synchronized List<String> received(String... patterns) {
        return inbox.stream()
                .filter(message -> Arrays.stream(patterns)
                        .allMatch(pattern ->
                                Pattern.compile(pattern).matcher(message).find()))
                .toList();
    }

    final synchronized List<String> awaitReceived(int count, String... patterns) {
        long deadline = System.nanoTime() + TimeUnit.MINUTES.toNanos(1);
        while (received(patterns).size() < count) {
            assertThat(System.nanoTime())
                    .as("%d of %s in %s", count, List.of(patterns), inbox)
                    .isLessThan(deadline);
            try {
                wait(1_000);
            } catch (InterruptedException stopped) {
                throw new AssertionError(stopped);
            }
        }
        return received(patterns);
    }

    static <T> T await(Future<T> future) {
        try {
            return future.await(1, TimeUnit.MINUTES);
        } catch (TimeoutException late) {
            throw new AssertionError(late);
        }
    }
}
