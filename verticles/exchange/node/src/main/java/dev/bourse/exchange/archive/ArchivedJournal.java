package dev.bourse.exchange.archive;

import dev.bourse.exchange.core.ExchangeCore;
import dev.bourse.exchange.message.OutputConsumer;
import dev.bourse.exchange.output.ClusterLogReader;
import dev.bourse.exchange.output.OutputReplay;
import dev.bourse.exchange.session.DivergenceException;
import dev.bourse.exchange.session.SequencedExchange;
import dev.bourse.exchange.snapshot.SnapshotReader;
import dev.bourse.market.snapshot.VersionException;
import dev.bourse.platform.file.FileFailures;
import io.aeron.cluster.codecs.MessageHeaderDecoder;
import io.aeron.cluster.codecs.SnapshotMark;
import io.aeron.cluster.codecs.SnapshotMarkerDecoder;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.jspecify.annotations.Nullable;

/**
 * Replays the commands of an archived journal from any time on. The core starts with the last snapshot before that
 * time, or with the first one of the archive.
 *
 * <p>A second core runs ahead until the checksums in the journal have verified an output, so a build with other rules
 * passes on no wrong one. Only the last second of the archive has no checksums yet. Not thread-safe.
 */
public final class ArchivedJournal implements OutputReplay.Commands {
    private final Path folder;
    private final ExchangeCore core;
    private final long until;
    private final long last;
    /** Runs ahead, and detects commands that the log contains more than once. */
    private final SequencedExchange exchange = new SequencedExchange(1_000, new Log());

    private final ClusterLogReader log = new ClusterLogReader(exchange);
    private RecordedMessages messages;
    private final ArrayDeque<Message> ahead = new ArrayDeque<>();
    private List<Command> commands = new ArrayList<>();
    private @Nullable IOException failure;
    private volatile long logTime;
    private boolean ended;

    private record Command(DirectBuffer bytes, long time) {}

    /** The commands of a message in the log, and the time and the last output after them. */
    private record Message(List<Command> commands, long time, long lastOutput) {}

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
            throw new IllegalStateException(FileFailures.message(damaged), damaged);
        }
    }

    /** Applies the commands of the next message in the log. Returns false at the end. */
    boolean next(OutputConsumer consumer) throws IOException {
        Message message = ended ? null : nextVerified();
        if (message == null) {
            return false;
        }
        for (Command command : message.commands()) {
            ended |= command.time() >= until || core.commandNumber() >= last;
            if (!ended) {
                core.apply(command.bytes(), 0, command.bytes().capacity(), command.time(), consumer);
            }
        }
        logTime = Math.max(logTime, message.time());
        ended |= logTime >= until;
        return !ended;
    }

    /** A failure ahead is thrown when the replay has reached it. */
    private @Nullable Message nextVerified() throws IOException {
        try {
            while (failure == null
                    && (ahead.isEmpty() || ahead.getFirst().lastOutput() > exchange.verified())
                    && messages.next()) {
                commands = new ArrayList<>();
                log.onMessage(messages.message(), 0, messages.length());
                ahead.add(new Message(commands, exchange.time(), exchange.outputNumber()));
            }
        } catch (DivergenceException | VersionException refused) {
            ahead.removeIf(message -> message.lastOutput() > exchange.verified());
            failure = new IOException("cannot replay " + folder + ": " + refused.getMessage(), refused);
        } catch (IOException damaged) {
            failure = damaged;
        }
        if (ahead.isEmpty() && failure != null) {
            throw failure;
        }
        return ahead.poll();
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

    static void load(List<NodeFiles.Segment> snapshot, Consumer<SnapshotReader> loading) throws IOException {
        try (RecordedMessages messages = openState(snapshot)) {
            loading.accept(new SnapshotReader(new Blocks(messages)));
        }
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

    private final class Log implements SequencedExchange.Listener {
        @Override
        public void onCommand(DirectBuffer buffer, int offset, int length, long timestampMicros) {
            byte[] copy = new byte[length];
            buffer.getBytes(offset, copy);
            commands.add(new Command(new UnsafeBuffer(copy), timestampMicros));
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
