package dev.bourse.exchange.archive;

import dev.bourse.exchange.archive.ArchiveContents.Snapshot;
import dev.bourse.exchange.core.CoreView;
import dev.bourse.exchange.journal.Replayer;
import dev.bourse.exchange.message.OutputConsumer;
import dev.bourse.exchange.session.DivergenceException;
import dev.bourse.exchange.session.Messages;
import dev.bourse.exchange.session.SequencedExchange;
import dev.bourse.exchange.state.ExchangeState;
import dev.bourse.market.snapshot.VersionException;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Reads a journal from its files into a {@link Replayer}. The static methods verify a journal in this way, or find a
 * point in it. Methods block. Not thread-safe.
 */
public final class ArchiveReplay implements AutoCloseable {
    private final Replayer replayer;
    private RecordedMessages messages;
    private long time;
    private @Nullable IOException damage;

    /** A stretch of a journal that was replayed. */
    public record ReplayedRange(JournalPoint first, JournalPoint last) {}

    /**
     * Opens a journal for a new replayer.
     *
     * @param starts the replay begins with the last of these snapshots, or without one at the journal's beginning
     */
    ArchiveReplay(ArchiveContents contents, List<Snapshot> starts, Replayer replayer) throws IOException {
        this.replayer = replayer;
        if (!starts.isEmpty()) {
            SnapshotFiles.read(starts.getLast().files(), replayer::load);
            time = starts.getLast().time();
        }
        messages = new RecordedMessages(
                contents.journal(), starts.isEmpty() ? 0 : starts.getLast().position());
    }

    /**
     * Returns the state with which a replay of an archive begins.
     *
     * @param from time in microseconds. The state is that of the last snapshot up to then, or else the archive's first
     */
    static ExchangeState firstState(Path archive, long from) throws IOException {
        ArchiveContents contents = ArchiveContents.read(archive).replayable();
        try (ArchiveReplay replay = new ArchiveReplay(contents, contents.starts(from), new Replayer())) {
            return replay.exchange().view().exchangeState();
        }
    }

    /**
     * Returns the exchange at the head of a journal.
     *
     * @throws IOException if the files are damaged, or end before the head
     */
    public static SequencedExchange stateAtHead(ArchiveContents contents) throws IOException {
        long end = contents.head().end();
        try (ArchiveReplay replay = new ArchiveReplay(contents, contents.snapshots(), new Replayer())) {
            replay.upTo(end);
            if (replay.messages.position() != end) {
                throw new IOException("the journal of " + contents.name() + " must end at position " + end
                        + ", but ends at " + replay.messages.position());
            }
            return replay.exchange();
        }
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
                .orElseThrow(() -> beginsLater(contents.replayable()));
        return last(stretch, stretch.starts(micros), point -> point.time() <= micros);
    }

    /**
     * Returns the point before the batch of commands that has caused an output, or the end if there is no such output.
     *
     * @throws IOException if the journal begins later, or is damaged
     */
    public static JournalPoint before(ArchiveContents contents, long output) throws IOException {
        for (ArchiveContents stretch : stretches(contents).reversed()) {
            List<Snapshot> earlier = SnapshotFiles.before(stretch, state -> state.outputNumber() < output);
            if (!earlier.isEmpty() || stretch.hasBeginning()) {
                return last(stretch, earlier, point -> point.output() < output);
            }
        }
        throw beginsLater(contents.replayable());
    }

    private static JournalPoint last(ArchiveContents stretch, List<Snapshot> starts, Predicate<JournalPoint> wanted)
            throws IOException {
        try (ArchiveReplay replay = new ArchiveReplay(stretch, starts, new Replayer())) {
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
        Replayer later = new Replayer(batch -> batch.forEach((buffer, offset, length) -> {
            if (Messages.numberOfOutput(buffer, offset) > point.output()) {
                outputs.onOutput(buffer, offset, length);
            }
        }));
        try (ArchiveReplay replay = new ArchiveReplay(stretch, starts, later)) {
            replay.upTo(point.position());
            state.accept(replay.exchange().view());
            replay.upTo(Long.MAX_VALUE);
            return replay.point();
        }
    }

    /**
     * Replays all of a journal that this build has the rules for, and compares the state with each snapshot.
     *
     * @param faults receives a sentence for each stretch that is damaged or differs
     * @return the other stretches, in order
     */
    public static List<ReplayedRange> prove(ArchiveContents contents, Consumer<String> faults) {
        List<ReplayedRange> proven = new ArrayList<>();
        for (ArchiveContents stretch : contents.replayable().stretches()) {
            try {
                proven.add(prove(stretch));
            } catch (IOException | RuntimeException failed) {
                faults.accept("the journal of " + contents.name() + " cannot be replayed: " + failed.getMessage());
            }
        }
        return proven;
    }

    private static ReplayedRange prove(ArchiveContents stretch) throws IOException {
        try (ArchiveReplay replay = new ArchiveReplay(stretch, stretch.starts(Long.MIN_VALUE), new Replayer())) {
            JournalPoint first = replay.point();
            for (Snapshot snapshot : stretch.snapshots()) {
                replay.upTo(snapshot.position());
                SequencedExchange stored = SnapshotFiles.load(snapshot);
                if (stored.stateHash() != replay.exchange().stateHash()) {
                    throw new IOException("the state after output " + stored.outputNumber() + " differs from that in "
                            + snapshot.files().getFirst().file());
                }
            }
            replay.upTo(Long.MAX_VALUE);
            Optional<String> violation = replay.exchange().view().violation();
            if (violation.isPresent()) {
                throw new IOException(violation.get());
            }
            return new ReplayedRange(first, replay.point());
        }
    }

    private static List<ArchiveContents> stretches(ArchiveContents contents) throws IOException {
        List<ArchiveContents> stretches = contents.replayable().stretches();
        if (stretches.isEmpty()) {
            throw new IOException(contents.name() + " has neither the beginning of the journal nor a snapshot");
        }
        return stretches;
    }

    private static IOException beginsLater(ArchiveContents contents) {
        return new IOException("the journal of " + contents.name() + " begins after the requested point"
                + contents.snapshots().stream()
                        .limit(contents.hasBeginning() ? 0 : 1)
                        .map(first -> ", at " + Instant.EPOCH.plus(first.time(), ChronoUnit.MICROS))
                        .collect(Collectors.joining()));
    }

    /**
     * Applies the next message, or returns false at the end. No checksums follow the end or a damaged message, so the
     * replayer then passes on all its outputs.
     *
     * @throws IOException if the files are incomplete or damaged
     * @throws DivergenceException if this build gives other outputs than the journal has recorded
     * @throws VersionException if the journal goes on in a version that this build does not know
     */
    boolean next() throws IOException {
        replayer.requireApplied();
        try {
            if (damage == null && messages.next()) {
                replayer.apply(messages.message(), 0, messages.length());
                time = time();
                return true;
            }
        } catch (IOException damaged) {
            damage = damaged;
        }
        replayer.flush();
        if (damage != null) {
            throw damage;
        }
        return false;
    }

    /** Continues with the files that an archive has now, after all messages that were read. */
    void reopen(ArchiveContents grown) throws IOException {
        messages = new RecordedMessages(grown.journal(), messages.position());
    }

    SequencedExchange exchange() {
        return replayer.exchange();
    }

    /** Returns the time up to which the log was read, in microseconds. It also advances without commands. */
    long time() {
        return Math.max(time, exchange().time());
    }

    private void upTo(long position) throws IOException {
        while (messages.position() < position && next()) {
            // Each call applies one message.
        }
    }

    private JournalPoint point() {
        SequencedExchange exchange = exchange();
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
}
