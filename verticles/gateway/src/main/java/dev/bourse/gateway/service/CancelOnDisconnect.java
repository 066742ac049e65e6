package dev.bourse.gateway.service;

import dev.bourse.gateway.model.ReadModel;
import dev.bourse.gateway.order.CommittedAnswer;
import dev.bourse.shared.http.problem.ErrorCode;
import dev.bourse.shared.http.problem.Problem;
import dev.bourse.shared.time.Clock;
import io.vertx.core.Future;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ThreadLocalRandom;

/**
 * Cancels the orders of a connection when it ends. It keeps a cancel timer running in the exchange for each account in
 * which the connection trades. If the gateway dies or cannot reach the exchange, the timers expire by themselves. Runs
 * on the gateway's context.
 */
public final class CancelOnDisconnect {

    private static final int RESTARTS_PER_TIMEOUT = 3;
    private static final int MAX_ACCOUNTS = 1_000;
    private static final long NOT_ANSWERED = Long.MAX_VALUE;

    private final long connectionId = ThreadLocalRandom.current().nextLong(1, Long.MAX_VALUE);
    private final ExchangeService exchange;
    private final Clock clock;
    private final Map<Integer, CancelTimer> timers = new HashMap<>();
    private long seconds;

    /** One run of an account's timer. */
    private static final class CancelTimer {
        long restartMillis;
        long startOutput = NOT_ANSWERED;
        boolean hasNewOrders;
    }

    /** Covers no orders until {@link #enable} is called. */
    public CancelOnDisconnect(ExchangeService exchange, Clock clock) {
        this.exchange = exchange;
        this.clock = clock;
    }

    /** Covers the next orders, with timers of the given length. */
    public void enable(long timeoutSeconds) {
        seconds = timeoutSeconds;
    }

    /** The length of the timers, 0 if orders outlive the connection. */
    public long seconds() {
        return seconds;
    }

    /** Starts the timer of an account again. If this fails, the exchange rejects orders until a timer runs. */
    public Future<CommittedAnswer> restart(int account) {
        CancelTimer timer = new CancelTimer();
        timer.restartMillis = clock.millis() + seconds * 1_000 / RESTARTS_PER_TIMEOUT;
        timers.put(account, timer);
        return set(account, seconds)
                .onSuccess(answer -> timer.startOutput = answer.lastOutput())
                .onFailure(failed -> timer.restartMillis = 0);
    }

    /** Returns the connection id for a new order, 0 if it outlives the connection. A missing timer is sent first. */
    public long cover(int account) {
        if (seconds == 0) {
            return 0;
        }
        if (!timers.containsKey(account)) {
            if (timers.size() >= MAX_ACCOUNTS) {
                throw Problem.of(
                                ErrorCode.MAX_CANCEL_TIMERS,
                                "A connection can cancel the orders of " + MAX_ACCOUNTS + " accounts. Open another one")
                        .field("account");
            }
            restart(account);
        }
        Objects.requireNonNull(timers.get(account)).hasNewOrders = true;
        return connectionId;
    }

    /** Restarts the timers that are due, and ends those of accounts without orders. */
    public void check(long nowMillis) {
        Map.copyOf(timers).forEach((account, timer) -> {
            if (nowMillis < timer.restartMillis) {
                return;
            }
            if (mayHaveOrders(account, timer)) {
                restart(account);
            } else {
                timers.remove(account);
                set(account, 0);
            }
        });
    }

    /** Cancels the orders. If a command is lost, the timer does it. */
    public void disconnected() {
        timers.keySet().forEach(account -> set(account, 0));
        timers.clear();
    }

    /** The model has all orders from before the start of a timer, once it has the output of that start. */
    private boolean mayHaveOrders(int account, CancelTimer timer) {
        ReadModel model = exchange.model();
        return timer.hasNewOrders
                || model.applied() < timer.startOutput
                || model.account(account)
                        .filter(found -> !found.openOrders(0).isEmpty())
                        .isPresent();
    }

    private Future<CommittedAnswer> set(int account, long timeoutSeconds) {
        return exchange.execute(exchange.commands().cancelConnectionAfter(account, connectionId, timeoutSeconds));
    }
}
