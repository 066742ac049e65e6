package dev.bourse.exchange.follow;

import dev.bourse.exchange.output.FollowedOutputs;
import dev.bourse.exchange.output.LastOutput;
import dev.bourse.exchange.state.ExchangeModel;
import dev.bourse.platform.telemetry.Health;
import dev.bourse.platform.telemetry.Telemetry;
import dev.bourse.platform.time.Clock;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.Agent;
import org.agrona.concurrent.AgentRunner;
import org.agrona.concurrent.BackoffIdleStrategy;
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
 * <p>An error in the outputs stops the model until {@link #restart}, and {@link #failure} returns the reason. All
 * methods are thread-safe, except those that a subclass overrides or that are protected.
 *
 * @param <M> the model
 */
public class ModelHost<M extends ExchangeModel> implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(ModelHost.class);
    /** The model has caught up if its last output is younger than this, or if no other output follows for a while. */
    private static final long CAUGHT_UP_MICROS = TimeUnit.SECONDS.toMicros(1);

    private static final long QUIET_NANOS = TimeUnit.MILLISECONDS.toNanos(200);
    private static final long MIN_PARK_NANOS = TimeUnit.MICROSECONDS.toNanos(1);
    private static final long MAX_PARK_NANOS = TimeUnit.MILLISECONDS.toNanos(1);
    /** Maximum time for queries between two polls for outputs, unless a single query takes longer. */
    private static final long QUERY_NANOS = TimeUnit.MILLISECONDS.toNanos(1);

    private final String name;
    private final ModelSubscription subscription;
    private final ModelSnapshots snapshots;
    private final Supplier<M> models;
    private final Clock clock;
    private final ManyToOneConcurrentArrayQueue<Consumer<M>> queries;
    private final AgentRunner runner;
    private M model;
    private LastOutput last = new LastOutput();
    private long readAt = System.nanoTime();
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
        runner = new AgentRunner(
                new BackoffIdleStrategy(0, 0, MIN_PARK_NANOS, MAX_PARK_NANOS),
                fault -> LOG.error("error in the thread of model {}", name, fault),
                null,
                new Work());
    }

    /** Starts the thread. */
    public final void start() {
        AgentRunner.startOnThread(runner);
    }

    /** Discards the model and starts it again, as after the creation. Also works after an error. */
    public final void restart() {
        restart = true;
    }

    /** Stops the thread and waits for it. */
    @Override
    public final void close() {
        runner.close();
    }

    /** Registers the metrics and the readiness of the model under its name, and the metrics of its snapshots. */
    public final void measure(Telemetry telemetry) {
        snapshots.measure(telemetry);
        String[] of = {"model", name};
        telemetry.gauge("reader.output", "number of the last output in the model", this::number, of);
        telemetry.gauge(
                "reader.since",
                "the model has the complete history after this output, 0 for all outputs",
                () -> since,
                of);
        telemetry.gauge("reader.outputs.missed", "outputs purged before the model read them", this::missedOutputs, of);
        telemetry.health().ready(name, () -> {
            String state = failure.orElseGet(this::state);
            return failure.isEmpty() && caughtUp ? Health.Status.up(state) : Health.Status.down(state);
        });
    }

    /** Returns why the model stopped or cannot apply the next output. Empty if it works. */
    public final Optional<String> failure() {
        return failure;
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
    public final long seeds() {
        return subscription.worlds();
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
        return !ended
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
    }

    /** Returns the number of the last applied output. During {@link #update}, it is ahead of {@link #number}. */
    protected final long applied() {
        return subscription.hasBegun() ? subscription.next() - 1 : 0;
    }

    /** Returns the log's time of the last outputs, in microseconds, or 0 before the first. */
    protected final long time() {
        return subscription.time();
    }

    /** Returns the start of a model without a snapshot. This method and those below run on the model's thread. */
    protected ModelStart first() {
        return ModelStart.first();
    }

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

    /** Called when the thread ends. */
    protected void end() {}

    private final class Work implements Agent {
        @Override
        public int doWork() {
            int done = answerQueries();
            if (restart) {
                restart = false;
                stopped = false;
                failure = Optional.empty();
                subscription.restart();
            }
            if (!stopped) {
                try {
                    // The model must not change while a snapshot copies it. Queries are still answered.
                    done += snapshots.isHolding() || !isReady() ? 0 : follow();
                    done += work(System.nanoTime());
                } catch (RuntimeException fault) {
                    fail(fault);
                }
            }
            return done;
        }

        /** Returns the number of answered queries. */
        private int answerQueries() {
            int answered = 0;
            long end = System.nanoTime() + QUERY_NANOS;
            Consumer<M> query = queries.poll();
            while (query != null) {
                query.accept(model);
                answered++;
                query = System.nanoTime() < end ? queries.poll() : null;
            }
            return answered;
        }

        private void fail(RuntimeException fault) {
            stopped = !isTemporary(fault);
            Optional<String> reason = Optional.of(name + (stopped ? " stopped at output " : " waits after output ")
                    + (subscription.next() - 1) + ": " + fault.getMessage());
            if (!reason.equals(failure)) {
                failure = reason;
                LOG.error("{}", reason.get(), fault);
            }
            if (stopped) {
                onStopped(fault);
            }
        }

        private int follow() {
            int read = subscription.poll();
            long now = System.nanoTime();
            readAt = read > 0 ? now : readAt;
            update(model, !caughtUp);
            long applied = applied();
            failure = applied == number ? failure : Optional.empty();
            number = applied;
            since = model.since();
            caughtUp |= subscription.isAtBeginning() || (number > 0 && (now - readAt > QUIET_NANOS || isPresent()));
            if (snapshots.isDue(last.number())) {
                snapshots.take(model, last, () -> {});
            }
            return read;
        }

        private boolean isPresent() {
            return TimeUnit.MILLISECONDS.toMicros(clock.millis()) - subscription.time() < CAUGHT_UP_MICROS;
        }

        @Override
        public void onClose() {
            ended = true;
            end();
            subscription.close();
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
        public void begin(ModelStart start) {
            M fresh = models.get();
            start.fill(fresh);
            model = fresh;
            last = new LastOutput();
            caughtUp = false;
            readAt = System.nanoTime();
            ModelHost.this.begin(fresh);
        }

        @Override
        public void onOutput(long next, DirectBuffer buffer, int offset, int length) {
            apply(next, buffer, offset, length);
        }
    }
}
