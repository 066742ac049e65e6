package dev.bourse.exchange.archive;

import dev.bourse.exchange.envelope.OutputBatchDecoder;
import dev.bourse.exchange.message.MessageText;
import dev.bourse.exchange.session.DivergenceException;
import dev.bourse.exchange.session.Messages;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The outputs that a node recorded before its restart, to which it compares those of its replay. Unlike the checksums
 * in the journal, they cover the last second before a crash, and they show what differs. Not thread-safe.
 */
public final class EarlierOutputs {
    private static final Logger LOG = LoggerFactory.getLogger(EarlierOutputs.class);
    private static final int PREFIX = Messages.HEADER + OutputBatchDecoder.BLOCK_LENGTH;

    private final Path directory;
    private final long unverifiedUntil;
    private final ArrayDeque<Start> starts;
    private final UnsafeBuffer recorded = new UnsafeBuffer(0, 0);
    private final UnsafeBuffer replayed = new UnsafeBuffer(0, 0);
    private @Nullable RecordedMessages batches;
    private int at;
    private int end;
    private long number;

    /** A recording of outputs in a node's folder, and the position of a batch from which to read it. */
    public record Start(long recording, long position) {}

    /**
     * @param starts in the order of their outputs
     * @param unverifiedUntil number of the last output that may differ
     */
    public EarlierOutputs(Path directory, List<Start> starts, long unverifiedUntil) {
        this.unverifiedUntil = unverifiedUntil;
        this.directory = directory;
        this.starts = new ArrayDeque<>(starts);
    }

    /**
     * Compares the outputs of a batch, as far as they were recorded.
     *
     * @throws DivergenceException at the first that differs
     */
    public void compare(DirectBuffer batch, int length) {
        for (int offset = PREFIX; offset < length; offset += replayed.capacity()) {
            replayed.wrap(batch, offset, Messages.lengthAt(batch, offset, length));
            long wanted = Messages.numberOfOutput(replayed, 0);
            while (number < wanted && advance()) {
                // Outputs before the snapshot are not replayed.
            }
            if (number == wanted
                    && wanted > unverifiedUntil
                    && !recorded.equals(replayed)
                    && differ(recorded, replayed)) {
                MessageText text = new MessageText();
                throw new DivergenceException(
                        Messages.commandOfOutput(replayed, 0),
                        wanted,
                        "it was '" + text.text(recorded, 0) + "', and is now '" + text.text(replayed, 0) + "'");
            }
        }
    }

    private static boolean differ(DirectBuffer one, DirectBuffer other) {
        return !Arrays.equals(comparable(one), comparable(other));
    }

    private static byte[] comparable(DirectBuffer output) {
        byte[] copy = new byte[output.capacity()];
        return Arrays.copyOf(copy, Messages.copyForComparison(output, 0, copy.length, copy));
    }

    private boolean advance() {
        while (at == end) {
            if (batches == null && starts.isEmpty()) {
                return false;
            }
            nextBatch();
        }
        DirectBuffer batch = Objects.requireNonNull(batches).message();
        recorded.wrap(batch, at, Messages.lengthAt(batch, at, end));
        at += recorded.capacity();
        number = Messages.numberOfOutput(recorded, 0);
        return true;
    }

    private void nextBatch() {
        number = 0;
        try {
            if (batches == null) {
                Start start = starts.removeFirst();
                batches = new RecordedMessages(NodeFiles.segments(directory, start.recording()), start.position());
            }
            if (batches.next()) {
                at = PREFIX;
                end = batches.length();
            } else {
                batches = null;
            }
        } catch (IOException damaged) {
            LOG.warn("part of the replay is verified only by the journal's checksums: {}", damaged.getMessage());
            batches = null;
        }
    }
}
