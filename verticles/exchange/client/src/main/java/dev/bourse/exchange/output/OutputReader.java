package dev.bourse.exchange.output;

import io.aeron.Aeron;
import java.util.BitSet;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.agrona.DirectBuffer;
import org.jspecify.annotations.Nullable;

/**
 * Reads the exchange's outputs from a number on, without gaps or duplicates. To continue after a restart, a client
 * stores {@link #next} together with its own state.
 *
 * <p>The reader uses one node at a time, preferably a follower if it serves many clients. Each node publishes at least
 * a heartbeat every second of the log's time. The reader switches to the next node in the list if the current one is
 * silent for longer than the timeout, is unreachable, lacks the next output, or lags behind. A slow reader only falls
 * behind. It slows down neither the node nor other readers. Outputs arrive as soon as the node has recorded them.
 *
 * <p>Not thread-safe. {@link #poll} blocks for some milliseconds when it switches to another node, and for up to a few
 * seconds if a node does not respond.
 */
public final class OutputReader implements FollowedOutputs {
    /** After this number of attempts at each node, the reader does not wait for nodes that do not respond. */
    private static final int MAX_ROUNDS = 10;

    private static final long RETRY_NANOS = TimeUnit.MILLISECONDS.toNanos(50);

    private final List<? extends OutputNode> sources;
    private final ClientRuntime runtime;
    private final long timeoutNanos;
    private final OutputSequence sequence;
    private final OutputNode.BatchHandler handler = this::onBatch;

    private NumberedOutputConsumer consumer = (number, buffer, offset, length) -> {};
    private int sourceIndex;
    private OutputNode.@Nullable Batches replay;
    private boolean gap;
    private @Nullable ExchangeReplacedException other;
    /** Nodes that have reported, since the last output, that they purged the next one. */
    private final BitSet purged = new BitSet();
    /** Connection attempts since the last output. */
    private int attempts;

    private int delivered;
    private long lastReceivedAt;
    private long lastUpToDateAt;
    private long retryAt;
    private long changes;
    private String state = "not connected yet";

    /**
     * Creates a reader that is not connected yet.
     *
     * @param aeron a client of the media driver, which the caller closes
     * @param sources the nodes, in the order in which to try them; 1 or more
     * @param from number of the first output, 1 or more
     * @param timeoutMillis time without any message after which the reader switches to another node. More than 1,000
     */
    public OutputReader(Aeron aeron, List<OutputSource> sources, long from, long timeoutMillis) {
        this(
                sources.stream()
                        .map(source -> new AeronOutputNode(aeron, source, TimeUnit.MILLISECONDS.toNanos(timeoutMillis)))
                        .toList(),
                from,
                timeoutMillis,
                ClientRuntime.SYSTEM);
    }

    /** Creates a reader of the given nodes, which may use any transport. */
    public OutputReader(List<? extends OutputNode> sources, long from, long timeoutMillis, ClientRuntime runtime) {
        if (sources.isEmpty() || from < 1) {
            throw new IllegalArgumentException(
                    "got " + sources.size() + " nodes and first output " + from + ", both must be at least 1");
        }
        this.runtime = runtime;
        this.sources = List.copyOf(sources);
        timeoutNanos = TimeUnit.MILLISECONDS.toNanos(timeoutMillis);
        sequence = new OutputSequence(from);
        retryAt = runtime.nanoTime();
    }

    /** Returns the number of the next output. All outputs before it were passed to the consumer. */
    public long next() {
        return sequence.next();
    }

    @Override
    public boolean takeMissedComparison() {
        return sequence.takeMissedComparison();
    }

    @Override
    public long time() {
        return sequence.time();
    }

    @Override
    public long end() {
        return sequence.end();
    }

    /** Returns how often the reader switched to another node, or failed to find one. */
    public long changes() {
        return changes;
    }

    @Override
    public String state() {
        return state;
    }

    /**
     * Passes new outputs to the consumer.
     *
     * @return how many outputs were passed
     * @throws OutputsPurgedException if all nodes have purged the next output, or after many attempts all nodes that
     *     respond
     * @throws ExchangeReplacedException if a node has another output under the number of the last one
     */
    @Override
    public int poll(NumberedOutputConsumer newConsumer) {
        OutputNode.Batches current = replay;
        if (current == null) {
            return runtime.nanoTime() - retryAt < 0 ? 0 : connect();
        }
        consumer = newConsumer;
        delivered = 0;
        int fragments = current.poll(handler);
        long now = runtime.nanoTime();
        if (fragments > 0) {
            lastReceivedAt = now;
        }
        ExchangeReplacedException foreign = other;
        if (foreign != null) {
            other = null;
            switchNode(String.valueOf(foreign.getMessage()));
            throw foreign;
        }
        if (sequence.end() >= sequence.next()) {
            lastUpToDateAt = now;
        }
        if (gap) {
            switchNode("it has no output " + sequence.next());
        } else if (fragments == 0 && current.isOver()) {
            switchNode("its recording has ended");
        } else if (now - lastReceivedAt > timeoutNanos) {
            switchNode("no message for " + TimeUnit.NANOSECONDS.toMillis(timeoutNanos) + " ms");
        } else if (sources.size() > 1 && now - lastUpToDateAt > timeoutNanos) {
            switchNode("it is lagging: its last output is " + (sequence.end() - 1) + ", not " + sequence.next());
        }
        return delivered;
    }

    @Override
    public void close() {
        disconnect();
    }

    private void onBatch(DirectBuffer buffer, int offset, int length) {
        if (gap || other != null) {
            return;
        }
        try {
            int taken = sequence.take(buffer, offset, length, consumer);
            gap = taken < 0;
            delivered += Math.max(0, taken);
        } catch (ExchangeReplacedException found) {
            // Keep the exception for later, because Aeron swallows the exceptions of a handler.
            other = found;
        }
    }

    private int connect() {
        OutputNode source = sources.get(sourceIndex);
        attempts++;
        try {
            replay = source.open(sequence.next(), sequence.from());
        } catch (OutputsPurgedException lacks) {
            onPurged(String.valueOf(lacks.getMessage()));
            return 0;
        } catch (IllegalStateException unreachable) {
            switchNode(String.valueOf(unreachable.getMessage()));
            return 0;
        }
        purged.clear();
        attempts = 0;
        sequence.connectionChanged();
        lastReceivedAt = runtime.nanoTime();
        lastUpToDateAt = lastReceivedAt;
        state = "reading from " + source.name();
        return 0;
    }

    /**
     * Handles a node that lacks the next output. A single node may be new, so the others are tried first. Nodes that do
     * not respond are not waited for forever.
     */
    private void onPurged(String why) {
        purged.set(sourceIndex);
        switchNode(why);
        if (purged.cardinality() == sources.size() || attempts > MAX_ROUNDS * sources.size()) {
            throw new OutputsPurgedException("output " + sequence.next() + " was purged from " + purged.cardinality()
                    + " of " + sources.size() + " nodes, " + state);
        }
    }

    private void switchNode(String why) {
        state = sources.get(sourceIndex).name() + ": " + why;
        disconnect();
        gap = false;
        changes++;
        sourceIndex = (sourceIndex + 1) % sources.size();
        retryAt = runtime.nanoTime() + RETRY_NANOS;
    }

    private void disconnect() {
        try {
            if (replay != null) {
                replay.close();
            }
        } catch (IllegalStateException gone) {
            state = state + ", " + gone.getMessage();
        } finally {
            replay = null;
        }
    }
}
