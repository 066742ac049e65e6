package dev.bourse.standalone.trading;

import dev.bourse.exchange.output.FollowedOutputs;
import dev.bourse.exchange.output.NumberedOutputConsumer;
import dev.bourse.exchange.state.ExchangeState;
import dev.bourse.exchange.state.Timelines;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The outputs of the exchange in this process, for the data group. They can be stopped before the node ends, although
 * the feed continues to poll until its partitions are released. It then receives nothing. The feed's thread closes its
 * subscriptions.
 */
final class FeedOutputs implements FollowedOutputs.Source {
    private final FollowedOutputs.Source source;
    private final Promise<Void> ended = Promise.promise();
    private volatile boolean stopping;
    private int open;

    FeedOutputs(FollowedOutputs.Source source) {
        this.source = source;
    }

    @Override
    public FollowedOutputs open(long from) {
        return stoppable(() -> source.open(from));
    }

    @Override
    public FollowedOutputs archived(long from) {
        return stoppable(() -> source.archived(from));
    }

    private FollowedOutputs stoppable(Supplier<FollowedOutputs> opening) {
        synchronized (this) {
            if (stopping) {
                return new StoppableSubscription(null);
            }
            open++;
        }
        try {
            return new StoppableSubscription(opening.get());
        } catch (RuntimeException failed) {
            closed();
            throw failed;
        }
    }

    @Override
    public ExchangeState exchangeState() {
        return running().exchangeState();
    }

    @Override
    public Timelines timelines() {
        return running().timelines();
    }

    @Override
    public ExchangeState stateAfter(long output) {
        return running().stateAfter(output);
    }

    private FollowedOutputs.Source running() {
        if (stopping) {
            throw new IllegalStateException("the in-process exchange is stopping");
        }
        return source;
    }

    /** Stops the outputs. The future completes when no subscription is open. */
    synchronized Future<Void> end() {
        stopping = true;
        if (open == 0) {
            ended.tryComplete();
        }
        return ended.future();
    }

    private synchronized void closed() {
        if (--open == 0 && stopping) {
            ended.tryComplete();
        }
    }

    /** A subscription, used by the feed's thread only. */
    private final class StoppableSubscription implements FollowedOutputs {
        private @Nullable FollowedOutputs outputs;

        StoppableSubscription(@Nullable FollowedOutputs outputs) {
            this.outputs = outputs;
        }

        @Override
        public int poll(NumberedOutputConsumer consumer) {
            if (stopping) {
                close();
            }
            FollowedOutputs current = outputs;
            return current == null ? 0 : current.poll(consumer);
        }

        @Override
        public boolean hasEnded() {
            FollowedOutputs current = outputs;
            return current != null && current.hasEnded();
        }

        @Override
        public long end() {
            FollowedOutputs current = outputs;
            return current == null ? 0 : current.end();
        }

        @Override
        public long time() {
            FollowedOutputs current = outputs;
            return current == null ? 0 : current.time();
        }

        @Override
        public String state() {
            FollowedOutputs current = outputs;
            return current == null ? "the in-process exchange is stopping" : current.state();
        }

        @Override
        public void close() {
            FollowedOutputs current = outputs;
            outputs = null;
            if (current != null) {
                try {
                    current.close();
                } finally {
                    closed();
                }
            }
        }
    }
}
