package dev.bourse.gateway.call;

import dev.bourse.exchange.output.FollowedOutputs;
import dev.bourse.exchange.output.OutputsPurgedException;
import dev.bourse.exchange.state.ExchangeTrade;
import dev.bourse.exchange.state.MatchedTrades;
import dev.bourse.exchange.state.Timeline;
import dev.bourse.exchange.state.Timelines;
import dev.bourse.platform.http.problem.ErrorCode;
import dev.bourse.platform.http.problem.Problem;
import io.vertx.core.Context;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.agrona.concurrent.BackoffIdleStrategy;
import org.agrona.concurrent.IdleStrategy;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds a trade in the outputs that the exchange has recorded. So what an operator sees and amends does not depend on
 * how much history a gateway has, or on data that a user has entered. Runs on the gateway's context.
 */
public final class RecordedTrades {
    private static final Logger LOG = LoggerFactory.getLogger(RecordedTrades.class);
    private static final int MAX_REMEMBERED = 1_000;
    private static final int MAX_WAITING = 16;
    /** The other side of a match is at most this many outputs away. */
    private static final int REACH = 8;

    private static final long TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(20);
    private static final long MAX_PARK_NANOS = TimeUnit.MILLISECONDS.toNanos(1);

    private final Context context;
    private final ExchangeService exchange;
    private final FollowedOutputs.Source outputs;
    private final LinkedHashMap<Long, ExchangeTrade> byExecution = new LinkedHashMap<>();
    private Future<?> lastRead = Future.succeededFuture();
    private int waiting;

    public RecordedTrades(Context context, ExchangeService exchange, FollowedOutputs.Source outputs) {
        this.context = context;
        this.exchange = exchange;
        this.outputs = outputs;
    }

    /** The trade of an execution, once the model has all amendments so far. Fails with a {@link Problem}. */
    public Future<ExchangeTrade> find(long execution) {
        return exchange.synchronise()
                .compose(
                        current -> known(execution).map(Future::succeededFuture).orElseGet(() -> enqueue(execution)));
    }

    /** The trade of an execution, if it was found lately. */
    public Optional<ExchangeTrade> known(long execution) {
        return Optional.ofNullable(byExecution.get(execution));
    }

    /** Each read opens a connection, so only one runs at a time. */
    private Future<ExchangeTrade> enqueue(long execution) {
        Timelines timelines = exchange.model().timelines();
        long applied = exchange.model().applied();
        long output = timelines.outputOf(execution);
        if (output < 1 || output > applied) {
            throw unknown(execution);
        }
        Timeline timeline = timelines.upTo(output).current();
        if (waiting == MAX_WAITING) {
            throw Problem.of(ErrorCode.OVERLOADED, "Too many trades are being looked up. Retry the request")
                    .retryAfter(1);
        }
        waiting++;
        Future<ExchangeTrade> found = lastRead.transform(
                        earlier -> context.executeBlocking(() -> read(execution, timeline, applied), false))
                .andThen(ended -> waiting--)
                .map(trade -> remember(execution, trade));
        lastRead = found;
        return found;
    }

    private ExchangeTrade remember(long execution, ExchangeTrade trade) {
        byExecution.put(execution, trade);
        if (byExecution.size() > MAX_REMEMBERED) {
            byExecution.pollFirstEntry();
        }
        return trade;
    }

    /** Blocks. */
    private ExchangeTrade read(long execution, Timeline timeline, long applied) {
        long number = execution - timeline.idOf(0);
        long last = Math.min(applied, number + REACH);
        MatchedTrades matches = new MatchedTrades(timeline);
        List<ExchangeTrade> trades = new ArrayList<>();
        AtomicLong reached = new AtomicLong();
        IdleStrategy idle = new BackoffIdleStrategy(0, 0, 1_000, MAX_PARK_NANOS);
        long began = System.nanoTime();
        try (FollowedOutputs reader = outputs.complete(Math.max(1, number - REACH))) {
            while (reached.get() < last && System.nanoTime() - began < TIMEOUT_NANOS) {
                idle.idle(reader.poll((output, buffer, offset, length) -> {
                    reached.set(output);
                    matches.add(buffer, offset).ifPresent(trades::add);
                }));
            }
        } catch (OutputsPurgedException purged) {
            LOG.warn("cannot read execution {}", execution, purged);
            throw Problem.of(ErrorCode.NO_LONGER_KEPT, "The exchange has deleted the outputs of execution " + execution)
                    .field("execution");
        }
        return trades.stream()
                .filter(trade ->
                        trade.buyer().execution() == execution || trade.seller().execution() == execution)
                .findFirst()
                .orElseThrow(() -> reached.get() >= last
                        ? unknown(execution)
                        : Problem.of(
                                        ErrorCode.EXCHANGE_UNAVAILABLE,
                                        "No node returned the trade's outputs. Retry the request")
                                .retryAfter(1));
    }

    private static Problem unknown(long execution) {
        return Problem.of(ErrorCode.UNKNOWN_TRADE, "Execution " + execution + " does not exist")
                .field("execution");
    }
}
