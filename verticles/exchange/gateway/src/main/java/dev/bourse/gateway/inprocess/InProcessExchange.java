package dev.bourse.gateway.inprocess;

import dev.bourse.exchange.driver.ExchangeDriver;
import dev.bourse.exchange.output.FollowedOutputs;
import dev.bourse.gateway.order.CommittedAnswer;
import dev.bourse.gateway.port.Exchange;
import dev.bourse.gateway.port.ExchangeFailure;
import dev.bourse.gateway.port.OutputQueue;
import dev.bourse.gateway.port.Outputs;
import dev.bourse.platform.time.Clock;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.List;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/**
 * Connects a gateway to an {@link ExchangeDriver} on a thread of its own. Commands wait in a bounded queue. The newest
 * outputs are stored for followers that start later.
 */
public final class InProcessExchange implements Exchange, Outputs {
    private static final int EXPECTED_ORDERS = 10_000;
    private static final int MAX_WAITING = 4_096;

    /** How often the clock is compared with the timers of the core. It need not be the real one. */
    private static final long TIMER_MILLIS = 100;

    private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor(
            Thread.ofPlatform().name("exchange-in-process-timer").daemon(true).factory());
    private final OutputStore log;
    private final ExchangeDriver driver;
    private final ThreadPoolExecutor thread = new ThreadPoolExecutor(
            1,
            1,
            0,
            TimeUnit.SECONDS,
            new ArrayBlockingQueue<>(MAX_WAITING),
            Thread.ofPlatform().name("exchange-in-process").daemon(true).factory());

    /** @param storedOutputs outputs to store. When there are twice as many, the older half is deleted */
    public InProcessExchange(Clock clock, int storedOutputs) {
        log = new OutputStore(storedOutputs);
        driver = new ExchangeDriver(EXPECTED_ORDERS, clock::micros, log::append);
        var _ = timer.scheduleWithFixedDelay(() -> passTime(clock), TIMER_MILLIS, TIMER_MILLIS, TimeUnit.MILLISECONDS);
    }

    /** Runs what is due although no command has come, such as a review of margin or the end of an auction. */
    private void passTime(Clock clock) {
        // Commands that wait run the timers themselves.
        if (thread.getQueue().isEmpty()) {
            thread.execute(() -> {
                if (driver.view().nextMoment() <= clock.micros()) {
                    tick();
                    runSlices();
                }
            });
        }
    }

    @Override
    public Future<CommittedAnswer> submit(byte[] command) {
        return submitTogether(List.of(command)).map(List::getFirst);
    }

    @Override
    public Future<List<CommittedAnswer>> submitTogether(List<byte[]> commands) {
        Promise<List<CommittedAnswer>> answer = Promise.promise();
        try {
            thread.execute(() -> {
                answer.complete(commands.stream().map(this::apply).toList());
                runSlices();
            });
        } catch (RejectedExecutionException rejected) {
            answer.fail(ExchangeFailure.unavailable("too many commands are waiting for the exchange"));
        }
        return answer.future();
    }

    @Override
    public void follow(Owner owner, OutputQueue follower) {
        thread.execute(() -> {
            log.follow(owner, follower, driver.view());
            runSlices();
        });
    }

    /** Subscribes to the stored outputs from a number on. */
    public FollowedOutputs read(long from) {
        return log.read(from);
    }

    @Override
    public void close() {
        timer.shutdownNow();
        thread.shutdownNow();
        log.close();
    }

    /** Continues the work that did not fit into the budget of earlier commands, until the next command takes over. */
    private void runSlices() {
        while (driver.view().hasBacklog() && thread.getQueue().isEmpty() && !thread.isShutdown()) {
            tick();
        }
    }

    private void tick() {
        log.answer(driver.commandNumber() + 1, () -> driver.send(driver.writer().tick(0)));
    }

    private CommittedAnswer apply(byte[] command) {
        return log.answer(driver.commandNumber() + 1, () -> driver.send(command));
    }
}
