package dev.bourse.exchange.archive;

import dev.bourse.exchange.journal.Replayer;
import dev.bourse.exchange.message.OutputConsumer;
import dev.bourse.exchange.output.FollowedOutputs;
import dev.bourse.exchange.protocol.ExecutedDecoder;
import dev.bourse.exchange.protocol.MessageHeaderDecoder;
import dev.bourse.exchange.session.DivergenceException;
import dev.bourse.exchange.session.Messages;
import dev.bourse.exchange.session.SequencedExchange;
import dev.bourse.exchange.state.ExchangeState;
import dev.bourse.market.snapshot.VersionException;
import dev.bourse.platform.file.FileFailures;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.OptionalLong;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import org.agrona.DirectBuffer;

/**
 * The exchange of an archive as it was at a moment. Readers receive its outputs up to that moment, like those of a
 * running exchange. Each subscription replays the archive on its own. Thread-safe.
 *
 * <p>The history of a restored exchange is the time before the moment for which readers receive outputs. They receive
 * fewer if the archive begins later.
 */
public final class ArchivedExchange implements FollowedOutputs.Source {
    private static final OutputConsumer NOBODY = (buffer, offset, length) -> {};

    private final Path archive;
    private final long begin;
    private final long commandNumber;
    private final long outputNumber;
    private final long time;

    private ArchivedExchange(Path archive, BoundedReplay.End end, long time, Duration history) {
        this.archive = archive;
        commandNumber = end.command();
        outputNumber = end.output();
        this.time = time;
        begin = time - 1 - history.toMillis() * 1_000;
    }

    /**
     * Restores the exchange with all commands up to a time, including that time.
     *
     * @throws IOException if the archive does not contain this time, or is incomplete or damaged
     */
    public static ArchivedExchange at(Path archive, Instant time, Duration history) throws IOException {
        long micros = ChronoUnit.MICROS.between(Instant.EPOCH, time);
        BoundedReplay.End end =
                BoundedReplay.run(archive, new BoundedReplay.Range(micros, micros + 1, Long.MAX_VALUE), NOBODY);
        if (end.command() == 0 || end.commandTime() > micros) {
            throw new IOException(
                    nameOf(archive) + " begins at " + instant(end.logTime()) + ", which is after " + time);
        }
        if (end.logTime() <= micros) {
            throw new IOException(archive + " ends at " + instant(end.logTime()) + ", which is before " + time);
        }
        return new ArchivedExchange(archive, end, micros, history);
    }

    /**
     * Restores the exchange after the command that caused an output.
     *
     * @param number number of the output, the {@code sequence} of a trade or an order book
     * @throws IOException if the archive does not contain this output, or is incomplete or damaged
     */
    public static ArchivedExchange atOutput(Path archive, long number, Duration history) throws IOException {
        String name = nameOf(archive);
        long from = snapshotBefore(archive, state -> state.outputNumber() < number);
        long command = commandOf(archive, from, (buffer, offset) -> Messages.numberOfOutput(buffer, offset) == number)
                .orElseThrow(() -> new IOException(name + " has no output " + number));
        return after(archive, from, command, history);
    }

    /**
     * Restores the exchange directly before the first trade of an order.
     *
     * @throws IOException if the order did not trade in the archive, or the archive is incomplete or damaged
     */
    public static ArchivedExchange beforeTradeOf(Path archive, long orderId, Duration history) throws IOException {
        String name = nameOf(archive);
        long from = snapshotBefore(archive, state -> !state.view().wasAccepted(orderId));
        MessageHeaderDecoder header = new MessageHeaderDecoder();
        ExecutedDecoder executed = new ExecutedDecoder();
        long command = commandOf(
                        archive,
                        from,
                        (buffer, offset) -> Messages.templateId(buffer, offset) == ExecutedDecoder.TEMPLATE_ID
                                && executed.wrapAndApplyHeader(buffer, offset, header)
                                                .orderId()
                                        == orderId)
                .orElseThrow(() -> new IOException("order " + orderId + " has no trade in " + name));
        return after(archive, from, command - 1, history);
    }

    /** Returns the time of the last snapshot before an event, or 0 if there is none. */
    private static long snapshotBefore(Path archive, Predicate<SequencedExchange> isBefore) throws IOException {
        List<ArchiveContents.Snapshot> earlier =
                SnapshotFiles.before(ArchiveContents.read(archive).replayable(), isBefore);
        return earlier.isEmpty() ? 0 : earlier.getLast().time();
    }

    /** Returns the number of the command with the first wanted output after the snapshot of a time. */
    private static OptionalLong commandOf(Path archive, long from, BiPredicate<DirectBuffer, Integer> wanted)
            throws IOException {
        long[] found = {0};
        Replayer replayer = new Replayer(batch -> batch.forEach((buffer, offset, length) -> {
            if (found[0] == 0 && wanted.test(buffer, offset)) {
                found[0] = Messages.commandOfOutput(buffer, offset);
            }
        }));
        ArchiveContents contents = ArchiveContents.read(archive).replayable();
        try (ArchiveReplay replay = new ArchiveReplay(contents, contents.starts(from), replayer)) {
            while (found[0] == 0 && replay.next()) {
                // Each call applies one message.
            }
        } catch (IOException | DivergenceException | VersionException failed) {
            if (found[0] == 0) {
                throw new IOException("cannot replay " + archive + ": " + FileFailures.message(failed), failed);
            }
        }
        return found[0] == 0 ? OptionalLong.empty() : OptionalLong.of(found[0]);
    }

    private static ArchivedExchange after(Path archive, long from, long command, Duration history) throws IOException {
        BoundedReplay.End end =
                BoundedReplay.run(archive, new BoundedReplay.Range(from, Long.MAX_VALUE, command), NOBODY);
        return new ArchivedExchange(archive, end, end.commandTime(), history);
    }

    /** Returns the number of the last command. */
    public long commandNumber() {
        return commandNumber;
    }

    /** Returns the number of the last output. */
    public long outputNumber() {
        return outputNumber;
    }

    /** Returns the moment. The last command may be older. */
    public Instant time() {
        return instant(time);
    }

    @Override
    public FollowedOutputs open(long first) {
        return new ArchiveSubscription(archive, begin, first, outputNumber);
    }

    /** Does not reconnect after a failure, because a new replay would fail in the same way. */
    @Override
    public FollowedOutputs lasting(long first) {
        return open(first);
    }

    @Override
    public ExchangeState exchangeState() {
        try {
            return ArchiveReplay.firstState(archive, begin);
        } catch (IOException unreadable) {
            throw new UncheckedIOException(unreadable);
        }
    }

    /** The name says so if this build cannot replay the older part of the archive. */
    private static String nameOf(Path archive) throws IOException {
        return ArchiveContents.read(archive).replayable().name();
    }

    private static Instant instant(long micros) {
        return Instant.EPOCH.plus(micros, ChronoUnit.MICROS);
    }
}
