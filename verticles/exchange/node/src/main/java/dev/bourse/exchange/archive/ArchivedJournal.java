package dev.bourse.exchange.archive;

import dev.bourse.exchange.core.ExchangeCore;
import dev.bourse.exchange.core.OutputConsumer;
import dev.bourse.exchange.output.ClusterLogReader;
import dev.bourse.exchange.output.OutputReplay;
import dev.bourse.exchange.session.SequencedExchange;
import dev.bourse.exchange.snapshot.SnapshotReader;
import io.aeron.cluster.codecs.MessageHeaderDecoder;
import io.aeron.cluster.codecs.SnapshotMark;
import io.aeron.cluster.codecs.SnapshotMarkerDecoder;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;
import org.agrona.DirectBuffer;

/**
 * Replays the commands of an archived journal from any time on. The core starts with the last snapshot before that
 * time, or with the first one of the archive. Not thread-safe.
 */
public final class ArchivedJournal implements OutputReplay.Commands {
    private final Path folder;
    private final ExchangeCore core;
    private final long until;
    private final long last;
    /** Detects commands that the log contains more than once. */
    private final SequencedExchange exchange = new SequencedExchange(1_000, new Log());

    private final ClusterLogReader log = new ClusterLogReader(exchange);
    private RecordedMessages messages;
    private OutputConsumer output = (buffer, offset, length) -> {};
    private volatile long logTime;
    private boolean ended;

    /**
     * Opens an archive and loads its snapshot into an empty core.
     *
     * @param from time in microseconds. Earlier commands are applied only if no snapshot contains them
     * @param until time in microseconds at which the replay ends, exclusive
     * @param last number of the last command to apply
     * @throws IOException if the archive is incomplete or damaged
     */
    public ArchivedJournal(Path folder, long from, long until, long last, ExchangeCore core) throws IOException {
        this.folder = folder;
        this.core = core;
        this.until = until;
        this.last = last;
        ArchiveContents contents = ArchiveContents.read(folder);
        List<ArchiveContents.Snapshot> starts = contents.starts(from);
        long position = 0;
        if (!starts.isEmpty()) {
            ArchiveContents.Snapshot start = starts.getLast();
            load(start.files(), exchange::transfer);
            load(start.files(), core::transfer);
            position = start.position();
            logTime = start.time();
        }
        messages = new RecordedMessages(contents.journal(), position);
    }

    /** Applies all commands of an archive in a range of time, as the constructor describes it. */
    public static void replay(Path folder, long from, long until, long last, ExchangeCore core, OutputConsumer output)
            throws IOException {
        try (ArchivedJournal journal = new ArchivedJournal(folder, from, until, last, core)) {
            journal.replay(output);
        }
    }

    /** Applies all commands that are left. */
    void replay(OutputConsumer consumer) throws IOException {
        while (next(consumer)) {
            // Each call applies the commands of one message.
        }
    }

    @Override
    public boolean apply(OutputConsumer consumer) {
        try {
            return next(consumer);
        } catch (IOException damaged) {
            throw new IllegalStateException(damaged.getMessage(), damaged);
        }
    }

    /** Applies the commands of the next message in the log. Returns false at the end. */
    boolean next(OutputConsumer consumer) throws IOException {
        if (ended || !messages.next()) {
            return false;
        }
        output = consumer;
        log.onMessage(messages.message(), 0, messages.length());
        logTime = Math.max(logTime, exchange.time());
        ended |= logTime >= until;
        return !ended;
    }

    /** Continues with the files that the archive has now, after all messages that were read. */
    void reopen() throws IOException {
        messages = new RecordedMessages(ArchiveContents.read(folder).journal(), messages.position());
    }

    /** Returns the time up to which the log was read, in microseconds. It also advances without commands. */
    long logTime() {
        return logTime;
    }

    @Override
    public long outputNumber() {
        return core.outputNumber();
    }

    @Override
    public long time() {
        return core.timestamp();
    }

    @Override
    public String name() {
        return "archive " + folder;
    }

    @Override
    public void close() {
        messages.close();
    }

    private static void load(List<NodeFiles.Segment> snapshot, Consumer<SnapshotReader> loading) throws IOException {
        try (RecordedMessages messages = new RecordedMessages(snapshot, 0)) {
            MessageHeaderDecoder header = new MessageHeaderDecoder();
            SnapshotMarkerDecoder marker = new SnapshotMarkerDecoder();
            boolean begun = false;
            while (!begun && messages.next()) {
                header.wrap(messages.message(), 0);
                begun = header.templateId() == SnapshotMarkerDecoder.TEMPLATE_ID
                        && marker.wrapAndApplyHeader(messages.message(), 0, header)
                                        .mark()
                                == SnapshotMark.END;
            }
            loading.accept(new SnapshotReader(new Blocks(messages)));
        }
    }

    private final class Log implements SequencedExchange.Listener {
        @Override
        public void onCommand(DirectBuffer buffer, int offset, int length, long timestampMicros) {
            ended |= timestampMicros >= until || core.commandNumber() >= last;
            if (!ended) {
                core.apply(buffer, offset, length, timestampMicros, output);
            }
        }

        @Override
        public void onAnswers(DirectBuffer buffer, int length, boolean refused) {
            // A replay has no clients.
        }

        @Override
        public void onOutputs(long first, int outputs, DirectBuffer buffer, int length) {
            // The replayed core reports each output separately.
        }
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
