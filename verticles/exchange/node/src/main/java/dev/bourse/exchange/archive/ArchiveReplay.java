package dev.bourse.exchange.archive;

import dev.bourse.exchange.archive.ArchiveContents.Snapshot;
import dev.bourse.exchange.core.CoreView;
import dev.bourse.exchange.message.OutputConsumer;
import dev.bourse.exchange.envelope.OutputBatchDecoder;
import dev.bourse.exchange.output.ClusterLogReader;
import dev.bourse.exchange.protocol.MessageHeaderDecoder;
import dev.bourse.exchange.session.Messages;
import dev.bourse.exchange.session.SequencedExchange;
import java.io.IOException;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.agrona.DirectBuffer;

/**
 * Replays a journal as a node does, in order to prove it or to find a point in it. The replay compares its outputs with
 * the checksums that the nodes have written into the journal. Methods block.
 */
public final class ArchiveReplay implements AutoCloseable {
    private static final int EXPECTED_ORDERS = 1 << 16;

    private final SequencedExchange exchange;
    private final ClusterLogReader log;
    private final RecordedMessages messages;
    private long time;

    /** A stretch of a journal that was replayed. */
    public record Stretch(JournalPoint first, JournalPoint last) {}

    private ArchiveReplay(ArchiveContents stretch, List<Snapshot> starts, SequencedExchange.Listener listener)
            throws IOException {
        exchange = new SequencedExchange(EXPECTED_ORDERS, listener);
        log = new ClusterLogReader(exchange);
        if (!starts.isEmpty()) {
            ArchivedJournal.load(starts.getLast().files(), exchange::transfer);
            time = starts.getLast().time();
        }
        messages = new RecordedMessages(
                stretch.journal(), starts.isEmpty() ? 0 : starts.getLast().position());
    }

    /** Returns the end of a journal. It replays only what follows the last snapshot. */
    public static JournalPoint end(ArchiveContents contents) throws IOException {
        return at(contents, Long.MAX_VALUE);
    }

    /**
     * Returns the point after all messages up to a time, which is the end if the journal ends earlier.
     *
     * @throws IOException if the journal begins later, or is damaged
     */
    public static JournalPoint at(ArchiveContents contents, long micros) throws IOException {
        ArchiveContents stretch = stretches(contents).reversed().stream()
                .filter(each ->
                        each.hasBeginning() || each.snapshots().getFirst().time() <= micros)
                .findFirst()
                .orElseThrow(() -> beginsLater(contents));
        return last(stretch, stretch.starts(micros), point -> point.time() <= micros);
    }

    /**
     * Returns the point before the batch of commands that has caused an output, or the end if there is no such output.
     *
     * @throws IOException if the journal begins later, or is damaged
     */
    public static JournalPoint before(ArchiveContents contents, long output) throws IOException {
        for (ArchiveContents stretch : stretches(contents).reversed()) {
            List<Snapshot> snapshots = stretch.snapshots();
            int earlier = 0;
            for (int later = snapshots.size(); earlier < later; ) {
                int middle = (earlier + later) / 2;
                if (load(snapshots.get(middle)).outputNumber() < output) {
                    earlier = middle + 1;
                } else {
                    later = middle;
                }
            }
            if (earlier > 0 || stretch.hasBeginning()) {
                return last(stretch, snapshots.subList(0, earlier), point -> point.output() < output);
            }
        }
        throw beginsLater(contents);
    }

    private static JournalPoint last(ArchiveContents stretch, List<Snapshot> starts, Predicate<JournalPoint> wanted)
            throws IOException {
        try (ArchiveReplay replay = new ArchiveReplay(stretch, starts, new Outputs((buffer, offset, length) -> {}))) {
            JournalPoint last = replay.point();
            while (replay.next() && wanted.test(replay.point())) {
                last = replay.point();
            }
            if (last.command() == 0) {
                throw beginsLater(stretch);
            }
            return last;
        }
    }

    /**
     * Passes on the state of the exchange at a point, and then the outputs after it.
     *
     * @return the last point, at the end of the journal or before its next gap
     */
    public static JournalPoint after(
            ArchiveContents contents, JournalPoint point, Consumer<CoreView> state, OutputConsumer outputs)
            throws IOException {
        ArchiveContents stretch = stretches(contents).stream()
                .filter(each -> each.journal().getLast().end() >= point.position())
                .findFirst()
                .orElseThrow(() -> new IOException(contents.name() + " ends before " + point.describe()));
        List<Snapshot> starts = stretch.snapshots().stream()
                .filter(snapshot -> snapshot.position() <= point.position())
                .toList();
        Outputs later = new Outputs((buffer, offset, length) -> {
            if (Messages.numberOfOutput(buffer, offset) > point.output()) {
                outputs.onOutput(buffer, offset, length);
            }
        });
        try (ArchiveReplay replay = new ArchiveReplay(stretch, starts, later)) {
            replay.upTo(point.position());
            state.accept(replay.exchange.view());
            replay.upTo(Long.MAX_VALUE);
            return replay.point();
        }
    }

    /**
     * Replays all of a journal, and compares the state with each snapshot.
     *
     * @param faults receives a sentence for each stretch that is damaged or differs
     * @return the other stretches, in order
     */
    public static List<Stretch> prove(ArchiveContents contents, Consumer<String> faults) {
        List<Stretch> proven = new ArrayList<>();
        for (ArchiveContents stretch : contents.stretches()) {
            try {
                proven.add(prove(stretch));
            } catch (IOException | RuntimeException failed) {
                faults.accept("the journal of " + contents.name() + " cannot be replayed: " + failed.getMessage());
            }
        }
        return proven;
    }

    private static Stretch prove(ArchiveContents stretch) throws IOException {
        Outputs none = new Outputs((buffer, offset, length) -> {});
        try (ArchiveReplay replay = new ArchiveReplay(stretch, stretch.starts(Long.MIN_VALUE), none)) {
            JournalPoint first = replay.point();
            for (Snapshot snapshot : stretch.snapshots()) {
                replay.upTo(snapshot.position());
                SequencedExchange stored = load(snapshot);
                if (!replay.agreesWith(stored)) {
                    throw new IOException("the state after output " + stored.outputNumber() + " differs from that in "
                            + snapshot.files().getFirst().file());
                }
            }
            replay.upTo(Long.MAX_VALUE);
            Optional<String> violation = replay.exchange.view().violation();
            if (violation.isPresent()) {
                throw new IOException(violation.get());
            }
            return new Stretch(first, replay.point());
        }
    }

    private boolean agreesWith(SequencedExchange stored) {
        return stored.stateHash() == exchange.stateHash();
    }

    private static SequencedExchange load(Snapshot snapshot) throws IOException {
        SequencedExchange loaded = new SequencedExchange(EXPECTED_ORDERS, new Outputs((buffer, offset, length) -> {}));
        ArchivedJournal.load(snapshot.files(), loaded::transfer);
        return loaded;
    }

    private static List<ArchiveContents> stretches(ArchiveContents contents) throws IOException {
        List<ArchiveContents> stretches = contents.stretches();
        if (stretches.isEmpty()) {
            throw new IOException(contents.name() + " has neither the beginning of the journal nor a snapshot");
        }
        return stretches;
    }

    private static IOException beginsLater(ArchiveContents contents) {
        return new IOException("the journal of " + contents.name() + " begins after this moment"
                + contents.snapshots().stream()
                        .limit(contents.hasBeginning() ? 0 : 1)
                        .map(first -> ", at " + Instant.EPOCH.plus(first.time(), ChronoUnit.MICROS))
                        .collect(Collectors.joining()));
    }

    private boolean next() throws IOException {
        if (!messages.next()) {
            return false;
        }
        log.onMessage(messages.message(), 0, messages.length());
        time = Math.max(time, exchange.time());
        return true;
    }

    private void upTo(long position) throws IOException {
        while (messages.position() < position && next()) {
            // Each call applies one message.
        }
    }

    private JournalPoint point() {
        return new JournalPoint(
                messages.position(),
                exchange.commandNumber(),
                exchange.outputNumber(),
                time,
                exchange.view().timelines());
    }

    @Override
    public void close() {
        messages.close();
    }

    /** Takes batches of outputs apart. */
    private record Outputs(OutputConsumer consumer) implements SequencedExchange.Listener {
        @Override
        public void onAnswers(DirectBuffer buffer, int length, boolean refused) {
            // A replay has no clients.
        }

        @Override
        public void onOutputs(long first, int outputs, DirectBuffer buffer, int length) {
            int at = MessageHeaderDecoder.ENCODED_LENGTH + OutputBatchDecoder.BLOCK_LENGTH;
            for (int i = 0; i < outputs; i++) {
                int outputLength = Messages.lengthAt(buffer, at, length);
                consumer.onOutput(buffer, at, outputLength);
                at += outputLength;
            }
        }
    }
}
