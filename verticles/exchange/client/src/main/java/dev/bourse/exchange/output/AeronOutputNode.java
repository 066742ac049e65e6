package dev.bourse.exchange.output;

import dev.bourse.exchange.wake.Wakeups;
import dev.bourse.exchange.wake.WokenReader;
import io.aeron.Aeron;
import io.aeron.FragmentAssembler;
import io.aeron.archive.client.AeronArchive;
import io.aeron.archive.client.ArchiveException;
import io.aeron.exceptions.AeronException;
import java.util.concurrent.locks.LockSupport;
import org.agrona.CloseHelper;
import org.agrona.ExpandableArrayBuffer;

/** A node whose outputs are replayed by its Aeron archive. */
record AeronOutputNode(Aeron aeron, OutputSource source, long timeoutNanos) implements OutputNode {
    @Override
    public String name() {
        return source.name();
    }

    @Override
    public Batches open(long next, long from) {
        AeronArchive archive = null;
        try {
            archive = source.connect(aeron, timeoutNanos);
            Batches batches = new Replayed(archive, replay(archive, next, from), source.isLocal());
            archive = null;
            return batches;
        } catch (AeronException | IllegalArgumentException unreachable) {
            throw new IllegalStateException(unreachable.getMessage(), unreachable);
        } finally {
            CloseHelper.quietClose(archive);
        }
    }

    private Replay replay(AeronArchive archive, long next, long from) {
        RecordingProbe probe = new RecordingProbe(archive, source);
        OutputRecording chosen = null;
        long oldest = Long.MAX_VALUE;
        for (OutputRecording recording : OutputRecording.list(archive)) {
            if (recording.first() <= next && !recording.isEmpty()) {
                chosen = recording;
            }
            oldest = Math.min(oldest, recording.first());
        }
        if (chosen != null) {
            oldest = probe.firstOf(chosen);
        }
        if (oldest > next && oldest < Long.MAX_VALUE) {
            throw new OutputsPurgedException("its first output is " + oldest);
        }
        if (chosen == null) {
            throw new IllegalStateException("it has no outputs before " + next);
        }
        long position = probe.positionOf(chosen, from);
        return Replay.open(archive, source, chosen.id(), position, AeronArchive.REPLAY_ALL_AND_FOLLOW);
    }

    private static final class Replayed implements Batches {
        private static final int FRAGMENTS = 16;

        /** A poll after a rest takes all that has arrived, so that it is stored and published together. */
        private static final int FRAGMENTS_AFTER_REST = 4_096;

        /** Half a term can wait for a local reader. With this size, that is far more than arrives in a rest. */
        private static final int TERM_BYTES_FOR_REST = 4 << 20;

        private final AeronArchive archive;
        private final Replay replay;
        private final Wakeups wakeups;
        private final WokenReader reader;
        private final Runnable leave;
        /**
         * A copy of the current batch. Aeron's buffers are mapped memory. If the media driver ends while a consumer
         * waits, reading them would crash the JVM.
         */
        private final ExpandableArrayBuffer batch = new ExpandableArrayBuffer();

        private BatchHandler handler = (buffer, offset, length) -> {};
        private final FragmentAssembler assembler = Replay.assembling((buffer, offset, length, header) -> {
            batch.putBytes(0, buffer, offset, length);
            handler.onBatch(batch, 0, length);
        });

        Replayed(AeronArchive archive, Replay replay, boolean local) {
            this.archive = archive;
            this.replay = replay;
            wakeups = Wakeups.of(archive.context().aeron());
            reader = new WokenReader(local && replay.termBytes() >= TERM_BYTES_FOR_REST);
            leave = wakeups.addReader(reader);
        }

        @Override
        public int poll(BatchHandler newHandler) {
            handler = newHandler;
            int fragments = replay.poll(assembler, reader.takeRested() ? FRAGMENTS_AFTER_REST : FRAGMENTS);
            if (fragments >= FRAGMENTS) {
                // The archive may be waiting for buffer space. More fragments may be ready, even if these were only
                // heartbeats.
                wakeups.wakeCarrier();
                LockSupport.unpark(Thread.currentThread());
            }
            // The archive ends a session whose pings are not read.
            archive.controlResponsePoller().poll();
            return fragments;
        }

        @Override
        public boolean isOver() {
            return replay.isOver();
        }

        @Override
        public void close() {
            leave.run();
            try (archive) {
                replay.close();
            } catch (ArchiveException gone) {
                throw new IllegalStateException(gone.getMessage(), gone);
            }
        }
    }
}
