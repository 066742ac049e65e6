package dev.bourse.exchange.sequencer;

import dev.bourse.exchange.access.Keyring;
import dev.bourse.exchange.archive.IncompleteSnapshots;
import dev.bourse.exchange.client.AeronContexts;
import dev.bourse.exchange.client.RunningTime;
import dev.bourse.exchange.wake.Wakeups;
import io.aeron.Aeron;
import io.aeron.ChannelUri;
import io.aeron.ChannelUriStringBuilder;
import io.aeron.ExclusivePublication;
import io.aeron.archive.client.AeronArchive;
import io.aeron.archive.codecs.SourceLocation;
import io.aeron.archive.status.RecordingPos;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.concurrent.CancellationException;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import org.agrona.ErrorHandler;
import org.agrona.concurrent.IdleStrategy;
import org.agrona.concurrent.SleepingMillisIdleStrategy;
import org.agrona.concurrent.status.CountersReader;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Completes snapshots while the node trades. Aeron records only its own header, and this class later appends the state
 * of a {@link ShadowReplica} to the same recording. Until then the snapshot is one of the {@link IncompleteSnapshots}.
 * Thread-safe.
 */
final class BackgroundSnapshots implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(BackgroundSnapshots.class);
    private static final int RESPONSES = 2004;
    private static final long TIMEOUT_SECONDS = 30;
    /** A node that is further behind skips the oldest snapshots. */
    private static final int MAX_PENDING = 2;

    private final NodeOptions options;
    private final Keyring keys;
    private final SequencerCounts counts;
    private final ErrorHandler errors;
    private final IncompleteSnapshots incomplete;
    private final IdleStrategy idle = new SleepingMillisIdleStrategy(2);
    private final AtomicInteger pending = new AtomicInteger();
    private final AtomicBoolean failed = new AtomicBoolean();
    private final ThreadPoolExecutor thread = new ThreadPoolExecutor(
            1,
            1,
            0,
            TimeUnit.SECONDS,
            new LinkedBlockingQueue<>(),
            Thread.ofPlatform().daemon().name("bourse-sequencer-snapshots").factory());

    /** A recording that has Aeron's header up to {@code end}, and the channel that continues it. */
    private record Header(long recording, long end, String channel, int stream) {
        static Header of(ExclusivePublication publication, CountersReader counters) {
            int counter = RecordingPos.findCounterIdBySession(counters, publication.sessionId(), Aeron.NULL_VALUE);
            long end = publication.position();
            String channel = new ChannelUriStringBuilder(publication.channel())
                    .initialPosition(end, publication.initialTermId(), publication.termBufferLength())
                    .build();
            return new Header(RecordingPos.getRecordingId(counters, counter), end, channel, publication.streamId());
        }
    }

    BackgroundSnapshots(NodeOptions options, Keyring keys, SequencerCounts counts, ErrorHandler errors) {
        this.options = options;
        this.keys = keys;
        this.counts = counts;
        this.errors = errors;
        incomplete = new IncompleteSnapshots(options.directory());
        // If the service started the thread, the thread and its child processes would inherit the service's CPU pin.
        thread.prestartCoreThread();
    }

    /** Takes over a snapshot. Returns false once after a failure, because the files may not give the state. */
    boolean offer(SnapshotPoint point, ExclusivePublication publication, CountersReader counters) {
        if (failed.getAndSet(false)) {
            return false;
        }
        Header header = Header.of(publication, counters);
        try {
            incomplete.add(header.recording());
        } catch (IOException unwritable) {
            throw new UncheckedIOException(unwritable);
        }
        pending.incrementAndGet();
        thread.execute(() -> run(point, header));
        return true;
    }

    /** Returns whether to start a snapshot: none while one is in progress, and one immediately after a failure. */
    boolean shouldStart(boolean due) {
        return pending.get() == 0 && (due || failed.get());
    }

    @Override
    public void close() {
        thread.shutdownNow();
        try {
            if (!thread.awaitTermination(TIMEOUT_SECONDS, TimeUnit.SECONDS)) {
                throw new IllegalStateException("the snapshot thread did not exit within " + TIMEOUT_SECONDS + " s");
            }
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
    }

    private void run(SnapshotPoint point, Header header) {
        try {
            if (pending.get() > MAX_PENDING) {
                LOG.info("skipping the snapshot at command {}, because later ones are waiting", point.command());
            } else {
                complete(point, header);
            }
        } catch (InterruptedException closing) {
            Thread.currentThread().interrupt();
        } catch (IOException | RuntimeException | Error failure) {
            onFailure(point, failure);
        } finally {
            pending.decrementAndGet();
        }
    }

    /** Bypasses the node's error handler, which would take a replica's failure for the node's own and stop it. */
    private void onFailure(SnapshotPoint point, Throwable failure) {
        if (!thread.isShutdown()) {
            LOG.error(
                    "node {} cannot complete the snapshot at command {}, so its next snapshot will pause trading",
                    options.node(),
                    point.command(),
                    failure);
            failed.set(true);
            SequencerCounts.add(counts.snapshotFailures);
        }
    }

    private void complete(SnapshotPoint point, Header header) throws IOException, InterruptedException {
        long began = System.nanoTime();
        try (Aeron aeron =
                Aeron.connect(AeronContexts.client(options.driverDirectory().toString(), errors))) {
            long end = append(point, header, aeron);
            try (AeronArchive archive = connect(aeron)) {
                await("record the state", () -> archive.getStopPosition(header.recording()) == end);
            }
        }
        incomplete.complete(header.recording());
        counts.onSnapshot(point, System.nanoTime() - began);
        LOG.info(
                "snapshot of command {} taken in {} ms, in the background",
                point.command(),
                TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - began));
    }

    /** Returns the new end of the recording, which stops once the archive has drained the publication. */
    private long append(SnapshotPoint point, Header header, Aeron aeron) throws IOException, InterruptedException {
        try (ExclusivePublication publication = aeron.addExclusivePublication(header.channel(), header.stream())) {
            extend(header, publication, aeron);
            SnapshotOutput output = new SnapshotOutput(publication, idle);
            new ShadowReplica(options.directory(), point).save((block, length) -> {
                output.write(block, length);
                // The journal shares the archive's thread and disk. A pause after each block limits this to 32 MB/s.
                pause();
            });
            return publication.position();
        }
    }

    private void extend(Header header, ExclusivePublication publication, Aeron aeron) throws IOException {
        try (AeronArchive archive = connect(aeron)) {
            await("record the header", () -> archive.getStopPosition(header.recording()) == header.end());
            String channel = ChannelUri.addSessionId(header.channel(), publication.sessionId());
            archive.extendRecording(header.recording(), channel, header.stream(), SourceLocation.LOCAL, true);
            await(
                    "extend the recording",
                    () -> publication.isConnected()
                            && archive.getRecordingPosition(header.recording()) == header.end());
        }
    }

    private AeronArchive connect(Aeron aeron) {
        return AeronArchive.connect(NodeContexts.archiveClient(keys)
                .controlResponseStreamId(RESPONSES)
                .aeron(aeron)
                .idleStrategy(idle));
    }

    private void await(String action, BooleanSupplier done) throws IOException {
        long deadline = RunningTime.PROCESS.nanoTime() + TimeUnit.SECONDS.toNanos(TIMEOUT_SECONDS);
        while (!done.getAsBoolean()) {
            if (RunningTime.PROCESS.nanoTime() - deadline > 0) {
                throw new IOException("the archive did not " + action + " within " + TIMEOUT_SECONDS + " s");
            }
            pause();
        }
    }

    /** Gives the archive time to work. */
    private void pause() {
        Wakeups.of(options.driverDirectory().toString()).pollForAWhile();
        idle.idle();
        if (thread.isShutdown()) {
            throw new CancellationException("the node is closing");
        }
    }
}
