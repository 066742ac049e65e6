package dev.bourse.exchange.archive;

import dev.bourse.exchange.journal.Replayer;
import dev.bourse.exchange.session.SequencedExchange;
import dev.bourse.exchange.snapshot.SnapshotReader;
import io.aeron.cluster.codecs.MessageHeaderDecoder;
import io.aeron.cluster.codecs.SnapshotMark;
import io.aeron.cluster.codecs.SnapshotMarkerDecoder;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Predicate;

/** Reads the state of the exchange from the files of a snapshot. Methods block. */
final class SnapshotFiles {
    private SnapshotFiles() {}

    /** Passes the state to a consumer, which may read only a part of it. */
    static void read(List<NodeFiles.Segment> snapshot, Consumer<SnapshotReader> reading) throws IOException {
        try (RecordedMessages messages = openState(snapshot)) {
            reading.accept(new SnapshotReader(new Blocks(messages)));
        }
    }

    /** Returns the exchange in a snapshot. */
    static SequencedExchange load(ArchiveContents.Snapshot snapshot) throws IOException {
        try (RecordedMessages messages = openState(snapshot.files())) {
            return Replayer.stateOf(new SnapshotReader(new Blocks(messages)));
        }
    }

    /**
     * Returns the snapshots from before an event. It loads only a few of them.
     *
     * @param isBefore whether a state of the exchange is before the event. If so, all earlier states are, too
     */
    static List<ArchiveContents.Snapshot> before(ArchiveContents contents, Predicate<SequencedExchange> isBefore)
            throws IOException {
        List<ArchiveContents.Snapshot> snapshots = contents.snapshots();
        int earlier = 0;
        int later = snapshots.size();
        while (earlier < later) {
            int middle = (earlier + later) / 2;
            if (isBefore.test(load(snapshots.get(middle)))) {
                earlier = middle + 1;
            } else {
                later = middle;
            }
        }
        return snapshots.subList(0, earlier);
    }

    /** Opens a snapshot behind the messages that the cluster writes before the state of the exchange. */
    static RecordedMessages openState(List<NodeFiles.Segment> snapshot) throws IOException {
        RecordedMessages messages = new RecordedMessages(snapshot, 0);
        MessageHeaderDecoder header = new MessageHeaderDecoder();
        SnapshotMarkerDecoder marker = new SnapshotMarkerDecoder();
        boolean begun = false;
        while (!begun && messages.next()) {
            header.wrap(messages.message(), 0);
            begun = header.templateId() == SnapshotMarkerDecoder.TEMPLATE_ID
                    && marker.wrapAndApplyHeader(messages.message(), 0, header).mark() == SnapshotMark.END;
        }
        return messages;
    }

    /** The bytes of a snapshot. They were recorded in messages of other lengths than the reader requests. */
    private static final class Blocks implements SnapshotReader.BlockInput {
        private final RecordedMessages messages;
        private int at;
        private int end;

        Blocks(RecordedMessages messages) {
            this.messages = messages;
        }

        @Override
        public int read(byte[] into, int length) {
            int copied = 0;
            while (copied < length && (at < end || advance())) {
                int part = Math.min(length - copied, end - at);
                messages.message().getBytes(at, into, copied, part);
                at += part;
                copied += part;
            }
            return copied;
        }

        private boolean advance() {
            try {
                boolean more = messages.next();
                at = 0;
                end = more ? messages.length() : 0;
                return more;
            } catch (IOException damaged) {
                throw new UncheckedIOException(damaged);
            }
        }
    }
}
