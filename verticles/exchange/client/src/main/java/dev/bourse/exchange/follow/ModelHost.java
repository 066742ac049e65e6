package dev.bourse.exchange.follow;

import dev.bourse.exchange.output.ClientRuntime;
import dev.bourse.exchange.output.FollowedOutputs;
import dev.bourse.exchange.output.LastOutput;
import dev.bourse.exchange.state.ExchangeModel;
import dev.bourse.exchange.state.Timelines;
import dev.bourse.exchange.wake.Sleeper;
import dev.bourse.exchange.wake.SleepingAgent;
import dev.bourse.exchange.wake.Wakeups;
import dev.bourse.exchange.wake.WokenReader;
import dev.bourse.platform.telemetry.Health;
import dev.bourse.platform.telemetry.Telemetry;
import dev.bourse.platform.time.Clock;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.ManyToOneConcurrentArrayQueue;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs a model of the exchange's outputs on its own thread. The thread starts the model, applies the outputs, runs
 * queries between them and takes snapshots.
 *
 * <p>A subclass can hand the model to another thread in {@link #begin}, and its outputs in {@link #apply}. That thread
 * then runs the queries and takes the snapshots.
 *
 * <p>An error in the outputs stops the model, and {@link #failure} returns the reason. The host starts it again after a
 * minute, and then after ever longer pauses. All methods are thread-safe, except those that a subclass overrides or
 * that are protected.
 *
 * @param <M> the model
 */
public class ModelHost<M extends ExchangeModel> implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(ModelHost.class);
    /** The model has caught up if its last output is younger than this, or if no other output follows for a while. */
    private static final long CAUGHT_UP_MICROS = TimeUnit.SECONDS.toMicros(1);

    private static final long PACE_MICROS = TimeUnit.SECONDS.toMicros(5);
    private static final long QUIET_NANOS = TimeUnit.MILLISECONDS.toNanos(200);
    private static final Duration MAX_PAUSE = Duration.ofMillis(1);
    private static final long SLEEP_NANOS = TimeUnit.MILLISECONDS.toNanos(50);
    /** Maximum time for queries between two polls for outputs, unless a single query takes longer. */
    private static final long QUERY_NANOS = TimeUnit.MILLISECONDS.toNanos(1);

    /**
     * Pause before the first restart after an error. The cause may be temporary, such as a full disk. If it is not,
     * each attempt replays all outputs in vain.
     */
    private static final long FIRST_RETRY_NANOS = TimeUnit.MINUTES.toNanos(1);

    private static final long LAST_RETRY_NANOS = TimeUnit.HOURS.toNanos(1);

    private final String name;
    private final ModelSubscription subscription;
    private final ModelSnapshots snapshots;
    private final Supplier<M> models;
    private final Clock clock;
    private final ManyToOneConcurrentArrayQueue<Consumer<M>> queries;
    private final ClientRuntime runtime;
    private volatile Runnable stop;
    private volatile Runnable wake = () -> {};
    private final Work work;
    private M model;
    private LastOutput last = new LastOutput();
    private long readAt;
    private volatile long restNanos;
    private volatile boolean caughtUp;
    private boolean stopped;
    private volatile boolean restart;
    private volatile boolean ended;
    private volatile long number;
    private volatile long since;
    private volatile Optional<String> failure = Optional.empty();

    /**
     * Creates a host. {@link #start} starts the model.
     *
     * @param snapshots snapshots of the model. The model has the same name
     * @param models creates an empty model
     * @param maxQueries maximum number of waiting queries. More are rejected
     */
    public ModelHost(
            FollowedOutputs.Source outputs, ModelSnapshots snapshots, Supplier<M> models, Clock clock, int maxQueries) {
        this.name = snapshots.kind();
        this.snapshots = snapshots;
        this.models = models;
        this.clock = clock;
        queries = new ManyToOneConcurrentArrayQueue<>(maxQueries);
        model = models.get();
        subscription = new ModelSubscription(outputs, snapshots, new Follower());
        runtime = outputs.runtime();
        readAt = runtime.nanoTime();
        work = new Work();
        stop = work::onClose;
    }

    /**
     * Lets the thread rest for this long after it has applied outputs, so that a busy exchange wakes it less often. An
     * output after a quiet time is still applied at once, and so are all outputs before a query. Only a reader in the
     * process of its node rests.
     */
    public final void restBetweenOutputs(Duration rest) {
        restNanos = rest.toNanos();
        wake.run();
    }

    /** Starts the thread. */
    public final synchronized void start() {
        if (!ended) {
            stop = runtime.repeat(work, MAX_PAUSE, fault -> LOG.error("error in the thread of model {}", name, fault));
        }
    }

    /** Discards the model and starts it again, as after the creation. Also works after an error. */
    public final void restart() {
        restart = true;
        wake.run();
    }

    /** Stops the thread and waits for it. */
    @Override
    public final synchronized void close() {
        stop.run();
    }

    /** Registers the metrics and the readiness of the model under its name, and the metrics of its snapshots. */
    public final void measure(Telemetry telemetry) {
        snapshots.measure(telemetry);
        String[] of = {"model", name};
        telemetry.gauge("reader.output", "Last output applied to the model", this::number, of);
        telemetry.gauge(
                "reader.since",
                "Output after which the model's history is complete, or 0 if it has the full history",
                () -> since,
                of);
        telemetry.gauge("reader.outputs.missed", "outputs purged before the model read them", this::missedOutputs, of);
        telemetry.gauge(
                "reader.output.awaited",
                "Output that recording is blocked on because no node or archive has it, or 0 if not blocked",
                subscription::awaited,
                of);
        telemetry.gauge(
                "reader.stopped",
                "1 if the model is stalled by a failure",
                () -> failure().isEmpty() ? 0 : 1,
                of);
        telemetry.health().ready(name, () -> {
            Optional<String> fault = failure();
            String state = fault.orElseGet(this::state);
            return fault.isEmpty() && caughtUp ? Health.Status.up(state) : Health.Status.down(state);
        });
    }

    /** Returns why the model stopped or cannot apply the next output. Empty if it works. */
    public final Optional<String> failure() {
        long awaited = subscription.awaited();
        return awaited == 0 || failure.isPresent()
                ? failure.or(() -> subscription.refusal().map(why -> name + " waits: " + why))
                : Optional.of(name + " is waiting for output " + awaited + ", " + state()
                        + ". Set exchange.archive on the nodes, or accept the gap with " + name
                        + ".accept-gap=" + awaited);
    }

    /** Returns the connected node or the reason for a lost connection, as a text for people. */
    public final String state() {
        return subscription.state();
    }

    /** Returns the number of the last output in the model. */
    public final long number() {
        return number;
    }

    /** Returns how many outputs were purged before the model read them. */
    public final long missedOutputs() {
        return subscription.missed();
    }

    /** Returns how often the model was started from the state of the exchange. */
    public final long timesSeeded() {
        return subscription.timesSeeded();
    }

    /**
     * Queues a query of the model. All three functions are called on the model's thread.
     *
     * @param query the query. Must not keep a reference to the model
     * @param answer receives the result
     * @param failed receives the exception of the query
     * @return false if too many queries wait or the thread has ended. No function is called then
     */
    public final <T> boolean ask(Function<M, T> query, Consumer<T> answer, Consumer<RuntimeException> failed) {
        boolean queued = !ended
                && queries.offer(queried -> {
                    T found;
                    try {
                        found = query.apply(queried);
                    } catch (RuntimeException fault) {
                        failed.accept(fault);
                        return;
                    }
                    answer.accept(found);
                });
        wake.run();
        return queued;
    }

    /** Returns the number of the last applied output. During {@link #update}, it is ahead of {@link #number}. */
    protected final long applied() {
        return subscription.hasBegun() ? subscription.next() - 1 : 0;
    }

    /** Returns the log's time of the last outputs, in microseconds, or 0 before the first. */
    protected final long time() {
        return subscription.time();
    }

    /** Returns the monotonic time of the host in nanoseconds. */
    protected final long nanoTime() {
        return runtime.nanoTime();
    }

    /** Returns where a model starts if it has no snapshot. This method and those below run on the model's thread. */
    protected ModelStart first() {
        return ModelStart.first();
    }

    /** Returns the timelines up to the last applied output. */
    protected final Timelines timelines() {
        return subscription.timelines();
    }

    /** See {@link OutputFollower#keepsRecords}. */
    protected boolean keepsRecords() {
        return false;
    }

    /** See {@link OutputFollower#resume}. */
    protected long resume(Timelines exchange) {
        return 0;
    }

    /** See {@link OutputFollower#acceptsGap}. */
    protected boolean acceptsGap(long firstMissing) {
        return true;
    }

    /** See {@link OutputFollower#onAbandoned}. */
    protected void onAbandoned(String what) {}

    /** Returns whether the model can take more outputs now. If not, it gets them later. */
    protected boolean isReady() {
        return true;
    }

    /** Returns whether the model can apply an output later that it cannot apply now. */
    protected boolean isTemporary(RuntimeException fault) {
        return false;
    }

    /** Called when a new model replaces the previous one. */
    protected void begin(M fresh) {}

    /** Applies an output to the model, and makes it part of the next snapshot. */
    protected void apply(long output, DirectBuffer buffer, int offset, int length) {
        model.onOutput(buffer, offset, length);
        last.take(output, buffer, offset, length);
    }

    /** Called when an error has stopped the model. */
    protected void onStopped(RuntimeException fault) {}

    /**
     * Called after each poll for outputs, even if there were none. The model may be changed.
     *
     * @param history whether the model is still catching up
     */
    protected void update(M current, boolean history) {}

    /**
     * Does other periodic work. Also called while a snapshot is taken and the model must not change. Returns the amount
     * of work done.
     */
    protected int work(long nowNanos) {
        return 0;
    }

    /**
     * Returns the time until {@link #update} or {@link #work} is due without a new output. Both are called 50 ms after
     * the last output anyway, and at least four times a second.
     */
    protected long dueInNanos() {
        return Long.MAX_VALUE;
    }

    /** Called when the thread ends. */
    protected void end() {}

    private final class Work implements SleepingAgent {
        /**
         * Whether the last round polled for outputs. If not, the model is waiting for something that sends no wake-up.
         */
        private boolean followed;

        /** Whether outputs may have waited for the end of a rest. */
        private boolean rested;

        private long polledAt;
        private long restsUntil = runtime.nanoTime();
        private long reported;
        private long pacedAt = runtime.nanoTime();
        private long pacedMicros;
        private long retryAt;
        private long retryNanos = FIRST_RETRY_NANOS;

        @Override
        public void wakeWith(Runnable action) {
            wake = action;
        }

        @Override
        public long sleepNanos() {
            WokenReader reader = followed && caughtUp ? Wakeups.thisReader() : null;
            if (reader == null) {
                return 0;
            }
            long nanos = Math.min(Sleeper.timeout(SLEEP_NANOS, runtime.nanoTime() - readAt), dueInNanos());
            long rest = restNanos;
            long restEnd = readAt + rest;
            if (rest == 0 && restsUntil - polledAt > 0) {
                // The rest was cancelled, but outputs wake nobody until it would have ended.
                return 0;
            }
            // Outputs during a rest wake nobody, so a long sleep needs a poll that began after its end.
            rested = nanos > 0 && restEnd - polledAt > 0 && reader.restUntil(restEnd);
            restsUntil = rested && rest > 0 ? restEnd : restsUntil;
            return rested ? Math.clamp(restEnd - runtime.nanoTime(), 1, nanos) : nanos;
        }

        @Override
        public int doWork() {
            followed = false;
            int done = rested ? 0 : answerQueries();
            if (restart || (stopped && runtime.nanoTime() - retryAt >= 0)) {
                restart = false;
                stopped = false;
                failure = Optional.empty();
                subscription.restart();
            }
            if (!stopped) {
                try {
                    // The model must not change while a snapshot copies it. Queries are still answered.
                    done += snapshots.isHolding() ? 0 : followIfReady();
                    done += work(runtime.nanoTime());
                } catch (RuntimeException fault) {
                    fail(fault);
                }
            }
            if (rested) {
                rested = false;
                done += answerQueries();
            }
            return done;
        }

        /** Returns the number of answered queries. */
        private int answerQueries() {
            int answered = 0;
            long end = runtime.nanoTime() + QUERY_NANOS;
            Consumer<M> query = queries.poll();
            while (query != null) {
                query.accept(model);
                answered++;
                query = runtime.nanoTime() < end ? queries.poll() : null;
            }
            return answered;
        }

        private void fail(RuntimeException fault) {
            stopped = !isTemporary(fault);
            Optional<String> reason = Optional.of(name + (stopped ? " stopped at output " : " is stalled after output ")
                    + (subscription.next() - 1) + ": " + fault.getMessage());
            if (!reason.equals(failure)) {
                failure = reason;
                LOG.error("{}", reason.get(), fault);
            }
            if (stopped) {
                retryAt = runtime.nanoTime() + retryNanos;
                retryNanos = Math.min(2 * retryNanos, LAST_RETRY_NANOS);
                onStopped(fault);
            }
        }

        private int followIfReady() {
            if (isReady()) {
                return follow();
            }
            subscription.suspend();
            return 0;
        }

        private int follow() {
            polledAt = runtime.nanoTime();
            int read = subscription.poll();
            followed = true;
            long now = runtime.nanoTime();
            readAt = read > 0 ? now : readAt;
            report(subscription.awaited());
            if (!subscription.hasBegun()) {
                // The model is empty, or it has outputs that are no longer valid.
                number = 0;
                caughtUp = false;
                return read;
            }
            update(model, !caughtUp);
            long applied = applied();
            failure = applied == number ? failure : Optional.empty();
            number = applied;
            since = model.since();
            caughtUp |= subscription.isAtBeginning()
                    || subscription.hasAll()
                    || (number > 0 && (now - readAt > QUIET_NANOS || isPresent() || (!caughtUp && keepsPace(now))));
            if (snapshots.isDue(last)) {
                snapshots.take(model, last, () -> {});
            }
            return read;
        }

        private void report(long awaited) {
            if (awaited != 0 && awaited != reported) {
                LOG.error("{}", failure().orElse(""));
            }
            reported = awaited;
        }

        /**
         * Returns whether the log's time advances as fast as this clock. That shows that the model has caught up, even
         * if the exchange's time is behind this clock.
         */
        private boolean keepsPace(long now) {
            long passedMicros = (now - pacedAt) / 1_000;
            if (passedMicros < PACE_MICROS) {
                return false;
            }
            long loggedMicros = subscription.time() - pacedMicros;
            pacedAt = now;
            pacedMicros = subscription.time();
            return Math.abs(loggedMicros - passedMicros) < passedMicros / 10;
        }

        private boolean isPresent() {
            return TimeUnit.MILLISECONDS.toMicros(clock.millis()) - subscription.time() < CAUGHT_UP_MICROS;
        }

        @Override
        public void onClose() {
            if (!ended) {
                ended = true;
                end();
                subscription.close();
            }
        }

        @Override
        public String roleName() {
            return name;
        }
    }

    private final class Follower implements OutputFollower {
        @Override
        public ModelStart first() {
            return ModelHost.this.first();
        }

        @Override
        public boolean keepsRecords() {
            return ModelHost.this.keepsRecords();
        }

        @Override
        public long resume(Timelines exchange) {
            return ModelHost.this.resume(exchange);
        }

        @Override
        public boolean acceptsGap(long firstMissing) {
            return ModelHost.this.acceptsGap(firstMissing);
        }

        @Override
        public void onAbandoned(String what) {
            ModelHost.this.onAbandoned(what);
        }

        @Override
        public void begin(ModelStart start) {
            M fresh = models.get();
            start.fill(fresh);
            model = fresh;
            last = new LastOutput();
            caughtUp = false;
            readAt = runtime.nanoTime();
            ModelHost.this.begin(fresh);
        }

        @Override
        public void onOutput(long next, DirectBuffer buffer, int offset, int length) {
            apply(next, buffer, offset, length);
        }
    }
}
