package dev.bourse.exchange.output;

import dev.bourse.exchange.wake.Wakeups;
import io.aeron.Aeron;
import io.aeron.FragmentAssembler;
import io.aeron.Image;
import io.aeron.Subscription;
import io.aeron.archive.client.AeronArchive;
import io.aeron.logbuffer.FragmentHandler;
import java.util.concurrent.ThreadLocalRandom;
import org.agrona.concurrent.AgentInvoker;

/** A replay of a recording. Opening blocks until the first data has arrived. Not thread-safe. */
final class Replay implements AutoCloseable {
    /** Maximum time until the archive sends the first data. */
    private static final long TIMEOUT_NANOS = 5_000_000_000L;

    private final AeronArchive archive;
    private final Subscription subscription;
    private final Image image;
    private final long sessionId;

    private Replay(AeronArchive archive, Subscription subscription, Image image, long sessionId) {
        this.archive = archive;
        this.subscription = subscription;
        this.image = image;
        this.sessionId = sessionId;
    }

    /**
     * Opens a replay.
     *
     * @param length length in bytes, or {@link AeronArchive#REPLAY_ALL_AND_FOLLOW}
     * @throws RuntimeException if the archive cannot be reached or rejects the request
     */
    static Replay open(AeronArchive archive, OutputSource source, long recordingId, long from, long length) {
        Aeron aeron = archive.context().aeron();
        // Each replay has its own stream. Otherwise subscriptions of the same driver would receive each other's data.
        int stream = randomStream();
        Subscription subscription = aeron.addSubscription(source.replayChannel(), stream);
        try {
            String channel = resolved(archive, source, subscription);
            long sessionId = archive.startReplay(recordingId, from, length, channel, stream);
            long deadline = System.nanoTime() + TIMEOUT_NANOS;
            Image image = subscription.imageBySessionId((int) sessionId);
            while (image == null) {
                pause(archive, deadline, "the replay of recording " + recordingId + " did not start");
                image = subscription.imageBySessionId((int) sessionId);
            }
            return new Replay(archive, subscription, image, sessionId);
        } catch (RuntimeException failed) {
            subscription.close();
            throw failed;
        }
    }

    /** Passes at most {@code limit} fragments to the handler. Returns how many were passed. */
    int poll(FragmentAssembler handler, int limit) {
        return image.poll(handler, limit);
    }

    /** Idles with the strategy of the archive's client. */
    void pause(int work) {
        idle(archive, work);
    }

    /** Returns whether all data has arrived. */
    boolean isOver() {
        return image.isClosed() || image.isEndOfStream();
    }

    int termBytes() {
        return image.termBufferLength();
    }

    long position() {
        return image.position();
    }

    @Override
    public void close() {
        try {
            if (!isOver()) {
                archive.archiveProxy()
                        .stopReplay(
                                sessionId, archive.context().aeron().nextCorrelationId(), archive.controlSessionId());
            }
        } finally {
            subscription.close();
        }
    }

    /** Returns a random stream id, which is almost certainly unused. */
    static int randomStream() {
        return ThreadLocalRandom.current().nextInt(10_000, Integer.MAX_VALUE);
    }

    /** Returns a handler that reassembles the fragments of long batches. */
    static FragmentAssembler assembling(FragmentHandler handler) {
        return new FragmentAssembler(handler);
    }

    private static String resolved(AeronArchive archive, OutputSource source, Subscription subscription) {
        if (source.isLocal()) {
            return source.replayChannel();
        }
        long deadline = System.nanoTime() + TIMEOUT_NANOS;
        String channel = subscription.tryResolveChannelEndpointPort();
        while (channel == null) {
            pause(archive, deadline, "no port was opened for " + source.replayChannel());
            channel = subscription.tryResolveChannelEndpointPort();
        }
        return channel;
    }

    private static void pause(AeronArchive archive, long deadline, String failure) {
        if (System.nanoTime() - deadline > 0) {
            throw new IllegalStateException(failure + " within " + TIMEOUT_NANOS / 1_000_000_000L + " s");
        }
        idle(archive, 0);
    }

    private static void idle(AeronArchive archive, int work) {
        Wakeups.of(archive.context().aeron()).pollForAWhile();
        AgentInvoker conductor = archive.context().aeron().conductorAgentInvoker();
        archive.context().idleStrategy().idle(work + (conductor == null ? 0 : conductor.invoke()));
    }
}
