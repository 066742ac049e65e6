package dev.bourse.exchange.archive;

import dev.bourse.exchange.journal.Replayer;
import dev.bourse.exchange.output.FollowedOutputs;
import dev.bourse.exchange.output.NumberedOutputConsumer;
import dev.bourse.exchange.output.OutputsPurgedException;
import dev.bourse.exchange.session.DivergenceException;
import dev.bourse.exchange.session.Messages;
import dev.bourse.market.snapshot.VersionException;
import dev.bourse.platform.file.FileFailures;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.agrona.DirectBuffer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The outputs of an archive, which a replayer of this subscription computes again. At the end of the files, it looks
 * for new ones once a second. Only {@link #time}, {@link #command} and {@link #isClosed} are for other threads.
 */
final class ArchiveSubscription implements FollowedOutputs {
    private static final Logger LOG = LoggerFactory.getLogger(ArchiveSubscription.class);
    private static final int MESSAGES_PER_POLL = 64;
    private static final long LOOK_NANOS = TimeUnit.SECONDS.toNanos(1);
    private static final long RETRY_NANOS = TimeUnit.SECONDS.toNanos(9);

    private final Path archive;
    private final ArchiveReplay replay;
    /** The first output after the snapshot. */
    private final long first;

    private final long last;
    private NumberedOutputConsumer consumer = (number, buffer, offset, length) -> {};
    private long next;
    /** The last output that the replayer has passed on, whether it was wanted or not. */
    private long replayed;

    private long lookedAt = System.nanoTime();
    private volatile long time;
    private volatile long command;
    private volatile boolean closed;

    /**
     * Opens an archive.
     *
     * @param begin the replay begins with the last snapshot up to this time in microseconds
     * @param from number of the first output to pass
     * @param last number of the last output to pass
     * @throws UncheckedIOException if the archive is incomplete or damaged
     */
    ArchiveSubscription(Path archive, long begin, long from, long last) {
        this.archive = archive;
        this.last = last;
        next = from;
        try {
            ArchiveContents contents = ArchiveContents.read(archive).replayable();
            replay = new ArchiveReplay(contents, contents.starts(begin), new Replayer(this::onBatch));
        } catch (IOException unreadable) {
            throw new UncheckedIOException(unreadable);
        }
        replayed = replay.exchange().outputNumber();
        first = replayed + 1;
        time = replay.exchange().view().time();
    }

    /** If the consumer throws an exception, a later call passes the same output again. */
    @Override
    public int poll(NumberedOutputConsumer newConsumer) {
        if (next < first) {
            throw new OutputsPurgedException("archive " + archive + " can only be replayed from output " + first);
        }
        consumer = newConsumer;
        long nextBefore = next;
        long replayedBefore = replayed;
        // An empty poll tells the reader that it has caught up, so keep going until there is an output.
        int messages = 0;
        while (replayed < last && (messages < MESSAGES_PER_POLL || replayed == replayedBefore) && advance()) {
            messages++;
        }
        return (int) (next - nextBefore);
    }

    /** Applies the next message, or returns false at the end of the files. */
    private boolean advance() {
        try {
            if (replay.next()) {
                return true;
            }
            lookForFiles();
        } catch (IOException | DivergenceException | VersionException failed) {
            // A failure after the last wanted output does not affect the reader.
            if (replayed < last) {
                throw new IllegalStateException(
                        "cannot replay " + archive + ": " + FileFailures.message(failed), failed);
            }
        }
        return false;
    }

    private void lookForFiles() {
        if (replayed < last && System.nanoTime() - lookedAt >= LOOK_NANOS) {
            lookedAt = System.nanoTime();
            try {
                replay.reopen(ArchiveContents.read(archive));
            } catch (IOException unreadable) {
                lookedAt += RETRY_NANOS;
                LOG.warn("cannot read {}, retrying in 10 s: {}", archive, unreadable.toString());
            }
        }
    }

    private void onBatch(Replayer.Batch batch) {
        if (replayed < last) {
            batch.forEach(this::onOutput);
            replayed = batch.lastOutput();
            time = batch.time();
            command = batch.command();
        }
    }

    private void onOutput(DirectBuffer buffer, int offset, int length) {
        if (Messages.numberOfOutput(buffer, offset) == next && next <= last) {
            consumer.onOutput(next, buffer, offset, length);
            next++;
        }
    }

    /** The time of the log also advances without commands. */
    @Override
    public long time() {
        return time;
    }

    /** Returns the number of the last command whose outputs were passed on. */
    long command() {
        return command;
    }

    boolean isClosed() {
        return closed;
    }

    @Override
    public String state() {
        return (replayed < last ? "reading" : "reached the end of") + " archive " + archive;
    }

    @Override
    public void close() {
        closed = true;
        replay.close();
    }
}
