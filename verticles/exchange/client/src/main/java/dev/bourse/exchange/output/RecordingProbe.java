package dev.bourse.exchange.output;

import io.aeron.FragmentAssembler;
import io.aeron.archive.client.AeronArchive;

/**
 * Finds the positions of outputs in recordings by their numbers. It uses a binary search without an index, because a
 * batch starts at each multiple of the term length. Blocks for a few milliseconds. Not thread-safe.
 */
public final class RecordingProbe {
    private static final long TIMEOUT_NANOS = 5_000_000_000L;
    private static final int FRAGMENTS = 10;
    private static final long NOTHING = -1;

    private final AeronArchive archive;
    private final OutputSource source;
    private final OutputSequence sequence = new OutputSequence(1);
    private long first;
    private long end;

    /**
     * @param archive a connected client of the archive
     * @param source the node of the archive
     */
    public RecordingProbe(AeronArchive archive, OutputSource source) {
        this.archive = archive;
        this.source = source;
    }

    /**
     * Returns the position from which to read an output. It is the start of the last term that does not begin after
     * this output. If the output is older than the recording, it is the start of the recording.
     */
    public long positionOf(OutputRecording recording, long number) {
        long stop = stopOf(recording);
        long low = recording.start() / recording.termLength();
        long high = Math.max(low, (stop - 1) / recording.termLength());
        while (low < high) {
            long middle = (low + high + 1) >>> 1;
            if (firstAt(recording, middle * recording.termLength(), stop) <= number) {
                low = middle;
            } else {
                high = middle - 1;
            }
        }
        return Math.max(recording.start(), low * recording.termLength());
    }

    /**
     * Returns the number after the last output of a recording that has ended. If it has no outputs, it is its first
     * number.
     */
    public long endOf(OutputRecording recording) {
        long lastTerm = (recording.stop() - 1) / recording.termLength() * recording.termLength();
        replay(recording, Math.max(recording.start(), lastTerm), recording.stop(), true);
        return end == NOTHING ? recording.first() : end;
    }

    /** Returns the number of the first output that is available. */
    public long firstOf(OutputRecording recording) {
        long stop = stopOf(recording);
        return recording.start() == 0 || stop <= recording.start()
                ? recording.first()
                : firstAt(recording, recording.start(), stop);
    }

    private long stopOf(OutputRecording recording) {
        return recording.grows() ? archive.getRecordingPosition(recording.id()) : recording.stop();
    }

    private long firstAt(OutputRecording recording, long position, long stop) {
        replay(recording, position, Math.min(stop, position + recording.termLength()), false);
        if (first == NOTHING) {
            throw new IllegalStateException(
                    "recording " + recording.id() + " of outputs has no batch at position " + position);
        }
        return first;
    }

    private void replay(OutputRecording recording, long from, long to, boolean whole) {
        first = NOTHING;
        end = NOTHING;
        if (from >= to) {
            return;
        }
        FragmentAssembler handler = Replay.assembling((buffer, offset, length, header) -> {
            if (first == NOTHING) {
                first = sequence.first(buffer, offset, length);
            }
            end = sequence.end(buffer, offset, length);
        });
        try (Replay replay = Replay.open(archive, source, recording.id(), from, to - from)) {
            long deadline = System.nanoTime() + TIMEOUT_NANOS;
            while (replay.position() < to && (whole || first == NOTHING)) {
                long before = replay.position();
                replay.pause(replay.poll(handler, FRAGMENTS));
                // Padding moves the position without a fragment.
                if (replay.position() > before) {
                    deadline = System.nanoTime() + TIMEOUT_NANOS;
                } else if (replay.isOver() || System.nanoTime() - deadline > 0) {
                    throw new IllegalStateException("recording " + recording.id()
                            + " of outputs cannot be read behind position " + replay.position());
                }
            }
        }
    }
}
