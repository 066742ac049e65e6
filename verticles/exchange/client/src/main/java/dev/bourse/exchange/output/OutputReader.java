package dev.bourse.exchange.output;

import io.aeron.Aeron;
import io.aeron.FragmentAssembler;
import io.aeron.archive.client.AeronArchive;
import io.aeron.archive.client.ArchiveException;
import io.aeron.exceptions.AeronException;
import java.util.BitSet;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import org.agrona.DirectBuffer;
import org.agrona.ExpandableArrayBuffer;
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
    private static final int FRAGMENTS = 16;
    /** After this number of attempts at each node, the reader does not wait for nodes that do not respond. */
    private static final int MAX_ROUNDS = 10;

    private static final long RETRY_NANOS = TimeUnit.MILLISECONDS.toNanos(50);

    private final Aeron aeron;
    private final List<OutputSource> sources;
    private final long timeoutNanos;
    private final OutputSequence sequence;
    private final FragmentAssembler assembler =
            Replay.assembling((buffer, offset, length, header) -> onBatch(buffer, offset, length));
    /**
     * A copy of the current batch. Aeron's buffers are mapped memory. If the media driver ends while a consumer waits,
     * reading them would crash the JVM.
     */
    private final ExpandableArrayBuffer batch = new ExpandableArrayBuffer();

    private NumberedOutputConsumer consumer = (number, buffer, offset, length) -> {};
    private int sourceIndex;
    private @Nullable AeronArchive archive;
    private @Nullable Replay replay;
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
        if (sources.isEmpty() || from < 1) {
            throw new IllegalArgumentException(
                    "got " + sources.size() + " nodes and first output " + from + ", both must be 1 or more");
        }
        this.aeron = aeron;
        this.sources = List.copyOf(sources);
        timeoutNanos = TimeUnit.MILLISECONDS.toNanos(timeoutMillis);
        sequence = new OutputSequence(from);
        retryAt = System.nanoTime();
    }

    /** Returns the number of the next output. All outputs before it were passed to the consumer. */
    public long next() {
        return sequence.next();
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
        Replay current = replay;
        if (current == null) {
            return System.nanoTime() - retryAt < 0 ? 0 : connect();
        }
        consumer = newConsumer;
        delivered = 0;
        int fragments = current.poll(assembler, FRAGMENTS);
        // The archive ends a session whose pings are not read.
        Objects.requireNonNull(archive).controlResponsePoller().poll();
        long now = System.nanoTime();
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
            switchNode("it lags, its last output is " + (sequence.end() - 1) + ", wanted is " + sequence.next());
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
            batch.putBytes(0, buffer, offset, length);
            int taken = sequence.take(batch, 0, length, consumer);
            gap = taken < 0;
            delivered += Math.max(0, taken);
        } catch (ExchangeReplacedException found) {
            // Aeron would not throw it to the caller.
            other = found;
        }
    }

    private int connect() {
        OutputSource source = sources.get(sourceIndex);
        attempts++;
        try {
            AeronArchive connected = source.connect(aeron, timeoutNanos);
            archive = connected;
            begin(connected, source);
        } catch (AeronException | IllegalStateException | IllegalArgumentException unreachable) {
            switchNode(String.valueOf(unreachable.getMessage()));
        }
        return 0;
    }

    private void begin(AeronArchive connected, OutputSource source) {
        RecordingProbe probe = new RecordingProbe(connected, source);
        OutputRecording chosen = null;
        long oldest = Long.MAX_VALUE;
        for (OutputRecording recording : OutputRecording.list(connected)) {
            if (recording.first() <= sequence.next() && !recording.isEmpty()) {
                chosen = recording;
            }
            oldest = Math.min(oldest, recording.first());
        }
        if (chosen != null) {
            oldest = probe.firstOf(chosen);
        }
        if (oldest > sequence.next() && oldest < Long.MAX_VALUE) {
            onPurged(oldest);
            return;
        }
        if (chosen == null) {
            switchNode("it has no outputs before " + sequence.next());
            return;
        }
        purged.clear();
        attempts = 0;
        long from = probe.positionOf(chosen, sequence.from());
        sequence.connectionChanged();
        replay = Replay.open(connected, source, chosen.id(), from, AeronArchive.REPLAY_ALL_AND_FOLLOW);
        lastReceivedAt = System.nanoTime();
        lastUpToDateAt = lastReceivedAt;
        state = "reading from " + source.name();
    }

    /**
     * Handles a node that lacks the next output. A single node may be new, so the others are tried first. Nodes that do
     * not respond are not waited for forever.
     */
    private void onPurged(long oldest) {
        purged.set(sourceIndex);
        switchNode("its first output is " + oldest);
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
        retryAt = System.nanoTime() + RETRY_NANOS;
    }

    private void disconnect() {
        try {
            if (replay != null) {
                replay.close();
            }
            if (archive != null) {
                archive.close();
            }
        } catch (ArchiveException | IllegalStateException gone) {
            state = state + ", " + gone.getMessage();
        } finally {
            replay = null;
            archive = null;
        }
    }
}
