package dev.bourse.gateway.call;

import dev.bourse.admin.call.Contexts;
import dev.bourse.exchange.follow.ModelSnapshots;
import dev.bourse.exchange.output.LastOutput;
import dev.bourse.exchange.output.NumberedOutputConsumer;
import dev.bourse.exchange.protocol.RejectReason;
import dev.bourse.exchange.state.Timelines;
import dev.bourse.gateway.model.ReadModel;
import dev.bourse.gateway.order.CommandOutcome;
import dev.bourse.gateway.order.Commands;
import dev.bourse.gateway.order.CommittedAnswer;
import dev.bourse.gateway.order.Rejections;
import dev.bourse.gateway.port.Exchange;
import dev.bourse.gateway.port.ExchangeFailure;
import dev.bourse.gateway.port.OutputQueue;
import dev.bourse.gateway.port.Outputs;
import dev.bourse.platform.api.ApiDocument;
import dev.bourse.platform.config.MarketOptions;
import dev.bourse.platform.config.StartFailure;
import dev.bourse.platform.flow.Backoff;
import dev.bourse.platform.http.Reply;
import dev.bourse.platform.http.problem.ErrorCode;
import dev.bourse.platform.http.problem.Problem;
import dev.bourse.platform.telemetry.Telemetry;
import dev.bourse.platform.time.Jitter;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.function.IntConsumer;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;
import org.agrona.DirectBuffer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends commands to the exchange, and maintains the read model of its outputs. Commands in flight are limited, and have
 * a timeout. Callers can wait until the model has the outputs of a command. Runs on the gateway's context.
 *
 * <p>A process with queries and order entry has a {@link #pair} of these, each with its own model, link and context.
 */
public final class ExchangeService implements Outputs.Owner {
    private static final Logger LOG = LoggerFactory.getLogger(ExchangeService.class);

    private final Backoff pauses = new Backoff(Duration.ofMillis(100), Duration.ofMillis(400), Jitter.random());
    private final Context context;
    private final Vertx vertx;
    private final Exchange exchange;
    private final Limits limits;
    private final Timeouts timeouts;
    private volatile ReadModel model;
    private LastOutput last = new LastOutput();
    private final Commands commands = new Commands();
    private final OutputWaiters waiting = new OutputWaiters();
    private final List<IntConsumer> listeners = new ArrayList<>();
    private final List<NumberedOutputConsumer> followers = new ArrayList<>();
    private final Queue<Runnable> replaced = new ArrayDeque<>();
    private final Promise<Void> declared = Promise.promise();
    private final CommandLimit window;
    private final OrderChannel orders;
    private final OutputDemand demand;
    /** The latest output that a client of this process has seen. Both services of a pair share it. */
    private AtomicLong reported = new AtomicLong();

    private volatile @Nullable ExchangeService orderEntry;
    private long answered;
    private boolean startKnown;
    private boolean current;
    private boolean closed;
    private volatile boolean refusing;
    private boolean real;
    private Timelines timelines = Timelines.NONE;
    private volatile String failure = "";

    /**
     * Limits of the service.
     *
     * @param maxInFlight commands without an answer, and callers that wait for the model
     * @param timeout of a command, and of the wait for the model
     * @param bounds how much history the model stores
     */
    public record Limits(int maxInFlight, Duration timeout, ReadModel.Bounds bounds) {
        /** The same limits with a member model. */
        public Limits ofMembers() {
            return new Limits(maxInFlight, timeout, bounds.ofMembers());
        }
    }

    public ExchangeService(Context context, Vertx vertx, Exchange exchange, Limits limits, Telemetry telemetry) {
        this.context = context;
        this.vertx = vertx;
        this.exchange = exchange;
        this.limits = limits;
        timeouts = new Timeouts(vertx, limits.timeout());
        model = newModel();
        window = new CommandLimit(limits.maxInFlight(), telemetry);
        orders = new OrderChannel(context, exchange, window, 2 * limits.maxInFlight(), this::onAnswered);
        demand = new OutputDemand(exchange);
    }

    /**
     * Makes this new service the order entry beside one for queries. Each then sees what the other has confirmed, and
     * this one stops if the other rejects its stores.
     */
    public void pair(ExchangeService queries) {
        reported = queries.reported;
        queries.orderEntry = this;
        if (queries.refusing) {
            refuse(queries.failure);
        }
    }

    /** Registers the metrics of the process's main model. */
    public void measure(Telemetry telemetry) {
        telemetry.gauge("gateway.commands.under.way", "commands in flight", this::inFlight);
        telemetry.gauge("gateway.model.applied", "number of the last output in the read model", () -> model.applied());
        telemetry.gauge(
                "gateway.model.since",
                "Output after which the history is complete, or 0 if the full history is available",
                () -> model.since());
        telemetry.gauge("gateway.model.orders", "orders in the read model", () -> model.orderCount());
        telemetry.gauge("gateway.model.events", "events in the read model", () -> model.eventCount());
    }

    private int inFlight() {
        ExchangeService entry = orderEntry;
        return window.inFlight() + (entry == null ? 0 : entry.inFlight());
    }

    /** Sends orders and cancels without allocating. */
    public OrderChannel orders() {
        return orders;
    }

    /** Who waits for the model. */
    public OutputDemand demand() {
        return demand;
    }

    public Limits limits() {
        return limits;
    }

    /** The read model of the exchange. */
    public ReadModel model() {
        return model;
    }

    /** Whether the core lends nothing, as in a real market from version 4. */
    public boolean isPrefunded() {
        return real && model.version() >= 4;
    }

    /** Encodes commands. */
    public Commands commands() {
        return commands;
    }

    /** Adds a listener that gets the number of an account whenever it has a new event. */
    public void listen(IntConsumer listener) {
        listeners.add(listener);
    }

    /**
     * Declares the kind of market, and retries until the exchange answers. The answer has its last output, which the
     * model must have before the gateway answers queries.
     */
    public void begin(MarketOptions market) {
        begin(market, Future::succeededFuture);
    }

    /**
     * As {@link #begin(MarketOptions)}, with a further condition.
     *
     * @param check runs once the exchange has answered. If it fails, the gateway refuses all calls
     */
    public void begin(MarketOptions market, Supplier<Future<?>> check) {
        real = market.real();
        submit(commands.declareMarket(!market.real())).onComplete(answered -> {
            if (answered.failed()) {
                if (!closed) {
                    vertx.setTimer(pauses.nextMillis(), again -> begin(market, check));
                }
            } else if (CommandOutcome.of(answered.result(), 0).rejection().isPresent()) {
                refuse(market.otherKind("the exchange"));
            } else {
                watchFirstAnswer(answered.result().lastOutput());
                check.get()
                        .onFailure(unfit -> refuse(String.valueOf(unfit.getMessage())))
                        .onSuccess(fit -> assumeDeclared());
            }
        });
    }

    /** Replaces {@link #begin} if the exchange is in this process, and its market has been declared. */
    public void assumeDeclared() {
        startKnown = true;
        declared.tryComplete();
    }

    /**
     * A restore can discard the outputs of the first answer before the model has read them. Without this check, the
     * gateway would wait for them forever.
     */
    private void watchFirstAnswer(long output) {
        vertx.setTimer(limits.timeout().toMillis(), due -> {
            if (closed || !failure.isEmpty() || model.applied() >= output) {
                return;
            }
            submit(commands.tick()).map(CommittedAnswer::lastOutput).onComplete(newest -> {
                if (newest.succeeded() && newest.result() < output) {
                    refuse("a restore discarded output " + output
                            + ", from which the gateway started. Restart the gateway");
                } else {
                    watchFirstAnswer(output);
                }
            });
        });
    }

    /** Refuses all calls and commands from now on, because they could do harm. Only a restart ends this. */
    public void refuse(String why) {
        if (!refusing) {
            refusing = true;
            failure = why;
            LOG.error("the gateway is rejecting all requests: {}", why);
            declared.tryFail(new StartFailure(why));
            ExchangeService entry = orderEntry;
            if (entry != null) {
                entry.context.runOnContext(_ -> entry.refuse(why));
            }
        }
    }

    /**
     * Sets the timelines that were checked at the start. That check no longer holds if the exchange is restored while
     * the gateway runs.
     */
    public void requireTimelines(Timelines checked) {
        timelines = checked;
    }

    private void compareTimelines() {
        Timelines now = model.timelines();
        boolean known = timelines.all().isEmpty() || now.current().equals(timelines.current());
        if (!known && !(timelines.locate(now, model.applied()) instanceof Timelines.OnHistory)) {
            refuse("it started with " + timelines.describe() + ", but the nodes are now running " + now.describe()
                    + ". Restart the gateway");
        }
    }

    /** Completes when the exchange has answered {@link #begin}. Fails if the kind of market or a store is wrong. */
    public Future<Void> declared() {
        return declared.future();
    }

    /** Adds a listener that gets each output after the model has applied it. */
    public void onOutputs(NumberedOutputConsumer listener) {
        followers.add(listener);
    }

    /** Ends the retries. */
    public void close() {
        closed = true;
    }

    /** Returns true if the model has all outputs from before the gateway's start, and still gets new ones. */
    public boolean isCurrent() {
        current |= startKnown && model.applied() >= answered;
        return current && failure.isEmpty();
    }

    /** Rejects a call while the model lacks outputs from before the gateway's start. */
    public void requireCurrent() {
        if (!isCurrent()) {
            throw behind();
        }
    }

    /** Why the model gets no more outputs, empty if it does. */
    public String failure() {
        return failure;
    }

    /** Sends a command. Completes on the gateway's context, and fails with the error for the client. */
    public Future<CommittedAnswer> submit(byte[] command) {
        return send(List.of(command), () -> exchange.submit(command), CommittedAnswer::lastOutput);
    }

    /** Sends one or more commands that are applied with no other command in between. */
    public Future<List<CommittedAnswer>> submitTogether(List<byte[]> group) {
        return send(
                group,
                () -> exchange.submitTogether(group),
                all -> all.getLast().lastOutput());
    }

    private <T> Future<T> send(List<byte[]> group, Supplier<Future<T>> sending, ToLongFunction<T> lastOutput) {
        if (refusing) {
            return Future.failedFuture(behind());
        }
        int count = group.size();
        if (!window.hasRoom(false) && !window.hasRoom(group.stream().allMatch(Commands::cancels))) {
            return Future.failedFuture(window.overload());
        }
        window.add(count);
        demand.use();
        Promise<T> promise = Promise.promise();
        timeouts.watch(promise.future(), () -> fail(promise, ExchangeFailure.unknownOutcome("timeout")));
        sending.get()
                .onComplete(result -> context.runOnContext(called -> {
                    window.add(-count);
                    if (result.succeeded()) {
                        long output = lastOutput.applyAsLong(result.result());
                        onAnswered(output);
                        afterOrderEntry(group.getFirst(), output, () -> promise.tryComplete(result.result()));
                    } else {
                        fail(promise, result.cause());
                    }
                }));
        return promise.future();
    }

    /** A member may use a new account or instrument as soon as REST confirms it, so order entry must have it first. */
    private void afterOrderEntry(byte[] command, long output, Runnable respond) {
        ExchangeService entry = orderEntry;
        if (entry == null || !entry.demand.isWatched() || !Commands.changesReferenceData(command)) {
            respond.run();
        } else {
            Contexts.on(context, Contexts.call(entry.context, () -> entry.reached(output)))
                    .onComplete(_ -> respond.run());
        }
    }

    private void onAnswered(long output) {
        answered = Math.max(answered, output);
        onReported(output);
    }

    private void onReported(long output) {
        if (output > reported.get()) {
            reported.accumulateAndGet(output, Math::max);
        }
    }

    /** Sends a command. Fails if the exchange rejects it. */
    public Future<CommittedAnswer> execute(byte[] command) {
        return submit(command).compose(answer -> {
            RejectReason reason = CommandOutcome.of(answer, 0).rejection().orElse(null);
            return reason == null ? Future.succeededFuture(answer) : Future.failedFuture(Rejections.problem(reason));
        });
    }

    /** Waits until the model has an output. Callers that wait for the same one continue in their order. */
    public Future<Void> reached(long number) {
        if (model.applied() >= number && !waiting.hasAnyUpTo(number)) {
            return Future.succeededFuture();
        }
        if (waiting.size() >= limits.maxInFlight()) {
            window.countOverload();
            return Future.failedFuture(behind());
        }
        demand.use();
        Promise<Void> promise = Promise.promise();
        OutputWaiters.Waiter entry = waiting.add(number, promise::tryComplete);
        timeouts.watch(promise.future(), () -> {
            waiting.remove(entry);
            promise.tryFail(behind());
        });
        return promise.future();
    }

    /** Waits until the model has all outputs that this process has reported, so that clients see their own changes. */
    public Future<Void> caughtUp() {
        return reached(reported.get());
    }

    /** Waits until the service {@link #isCurrent}, for the timeout of a command at most. */
    public Future<Void> whenCurrent() {
        Promise<Void> started = Promise.promise();
        timeouts.watch(started.future(), () -> started.tryFail(behind()));
        declared().onComplete(_ -> started.tryComplete());
        return started.future().compose(_ -> caughtUp()).map(_ -> {
            requireCurrent();
            return null;
        });
    }

    /** Waits until the model has the outputs of all commands so far, including those of other gateways. */
    public Future<Void> synchronise() {
        return submitAndApply(commands.tick()).mapEmpty();
    }

    /** As {@link #submit}, and completes once the model has all outputs of the answer. */
    public Future<CommittedAnswer> submitAndApply(byte[] command) {
        return submit(command).compose(answer -> reached(answer.lastOutput()).map(answer));
    }

    /** Sends a command, and creates the reply once the model has all of its outputs. */
    public Future<Reply> reply(byte[] command, Function<CommittedAnswer, Reply> reply) {
        return execute(command).compose(answer -> reached(answer.lastOutput()).map(reached -> reply.apply(answer)));
    }

    /** As {@link #reply}, for a change of rules. The reply has the effect of the change and its sequence. */
    public Future<Reply> change(byte[] command, Function<CommittedAnswer, ApiDocument> effect) {
        return reply(command, answer -> Reply.ok(effect.apply(answer).json().put("sequence", answer.lastOutput())));
    }

    /**
     * Adds a listener that is called when a new model replaces one that was in use. Objects of the old model are then
     * out of date.
     */
    public void onReplaced(Runnable listener) {
        replaced.add(listener);
    }

    /** Takes a snapshot of the model if one is due. The queue holds the outputs until it is complete. */
    public void snapshot(ModelSnapshots snapshots, OutputQueue queue) {
        if (failure.isEmpty() && snapshots.isDue(last)) {
            queue.hold();
            snapshots.take(model, last, () -> context.runOnContext(released -> queue.release()));
        }
    }

    @Override
    public ReadModel newModel() {
        return ReadModel.notifying(limits.bounds(), this::onEvent);
    }

    private void onEvent(int account) {
        if (!model.isFull()) {
            onReported(model.applied());
        }
        for (int i = 0; i < listeners.size(); i++) {
            listeners.get(i).accept(account);
        }
    }

    @Override
    public void onOutput(long number, DirectBuffer buffer, int offset, int length) {
        if (!failure.isEmpty()) {
            return;
        }
        try {
            model.onOutput(buffer, offset, length);
        } catch (RuntimeException cause) {
            onEnd(cause);
            return;
        }
        compareTimelines();
        last.take(number, buffer, offset, length);
        for (int i = 0; i < followers.size(); i++) {
            followers.get(i).onOutput(number, buffer, offset, length);
        }
        waiting.wake(number);
    }

    @Override
    public void adopt(ReadModel fresh) {
        boolean wasUsed = model.applied() > 0;
        model = fresh;
        last = new LastOutput();
        current = false;
        compareTimelines();
        if (wasUsed) {
            replaced.forEach(Runnable::run);
        }
        waiting.wake(fresh.applied());
    }

    @Override
    public void onEnd(RuntimeException cause) {
        LOG.error("the gateway can no longer follow the exchange, restart it", cause);
        failure = String.valueOf(cause.getMessage());
    }

    private void fail(Promise<?> promise, Throwable cause) {
        if (!promise.future().isComplete()) {
            promise.fail(window.problem(cause));
        }
    }

    static Problem unknownOutcome() {
        return Problem.of(
                        ErrorCode.UNKNOWN_OUTCOME,
                        "The exchange did not respond in time and may have executed the command."
                                + " A retry with the same clientOrderId or reference is executed at most once")
                .retryAfter(1);
    }

    private static Problem behind() {
        return Problem.of(ErrorCode.MODEL_BEHIND, "The gateway is behind the exchange. Retry the request")
                .retryAfter(1);
    }
}
