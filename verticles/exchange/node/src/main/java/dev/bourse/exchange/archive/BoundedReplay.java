package dev.bourse.exchange.archive;

import dev.bourse.exchange.journal.Replayer;
import dev.bourse.exchange.message.OutputConsumer;
import dev.bourse.exchange.session.DivergenceException;
import dev.bourse.exchange.session.Messages;
import dev.bourse.exchange.session.SequencedExchange;
import dev.bourse.market.snapshot.VersionException;
import dev.bourse.platform.file.FileFailures;
import java.io.IOException;
import java.nio.file.Path;
import java.util.function.Consumer;
import org.agrona.DirectBuffer;
import org.jspecify.annotations.Nullable;

/**
 * Replays a range of an archive, whose end can be any command, also one within a batch. The checksums of an output come
 * up to a second later in the journal. So the replay shows the state when it passes the end, and then reads on until
 * the outputs up to there are verified. Blocks.
 */
public final class BoundedReplay {
    private final Range range;
    private final OutputConsumer outputs;
    private final Consumer<SequencedExchange> atEnd;
    private final Replayer replayer = new Replayer(batch -> batch.forEach(this::pass), this::beforeCommand);
    private final SequencedExchange exchange = replayer.exchange();
    private @Nullable End end;

    /**
     * The part of a journal to replay. Times are in microseconds.
     *
     * @param from the replay begins with the last snapshot up to this time, or with the first one of the archive
     * @param until the time at which it ends, exclusive
     * @param lastCommand the number of the command after which it ends at the latest
     */
    public record Range(long from, long until, long lastCommand) {
        /** The whole journal. */
        public static final Range ALL = new Range(0, Long.MAX_VALUE, Long.MAX_VALUE);
    }

    /**
     * Where a replay has ended. Times are in microseconds.
     *
     * @param logTime the time up to which the log was read. It is before the end of the range if the archive ends there
     */
    public record End(long command, long output, long commandTime, long logTime) {}

    private BoundedReplay(Range range, OutputConsumer outputs, Consumer<SequencedExchange> atEnd) {
        this.range = range;
        this.outputs = outputs;
        this.atEnd = atEnd;
    }

    /**
     * Passes on the outputs up to the end of a range.
     *
     * @param archive an archive, one of its indexes, or the directory of a node
     * @throws IOException if the archive is incomplete or damaged, or this build cannot repeat its outputs
     */
    public static End run(Path archive, Range range, OutputConsumer outputs) throws IOException {
        return run(archive, range, outputs, state -> {});
    }

    /**
     * Passes on the outputs up to the end of a range, and also shows the state there.
     *
     * @param atEnd receives the exchange at the end of the range, which is only valid during the call. Some outputs may
     *     follow it
     */
    public static End run(Path archive, Range range, OutputConsumer outputs, Consumer<SequencedExchange> atEnd)
            throws IOException {
        return new BoundedReplay(range, outputs, atEnd)
                .read(ArchiveContents.read(archive).replayable());
    }

    private End read(ArchiveContents contents) throws IOException {
        try (ArchiveReplay replay = new ArchiveReplay(contents, contents.starts(range.from()), replayer)) {
            End reached = readToEnd(replay);
            verify(replay, reached);
            return reached;
        } catch (DivergenceException | VersionException refused) {
            throw new IOException("cannot replay " + contents.name() + ": " + refused.getMessage(), refused);
        }
    }

    private End readToEnd(ArchiveReplay replay) throws IOException {
        try {
            while (end == null && !isBeyond(replay.time()) && replay.next()) {
                // Each call applies one message.
            }
        } catch (IOException damaged) {
            throw new IOException(
                    FileFailures.message(damaged) + ". The last complete command is " + exchange.commandNumber(),
                    damaged);
        }
        return reachEnd(replay.time());
    }

    private void verify(ArchiveReplay replay, End reached) {
        try {
            while (exchange.verified() < reached.output() && replay.next()) {
                // Each call applies one message.
            }
        } catch (IOException ignored) {
            // The damage is after the range, so only the checksums of the range's last second are lost.
        } catch (DivergenceException | VersionException refused) {
            if (exchange.verified() < reached.output()) {
                throw refused;
            }
        }
        replayer.flush();
    }

    private void beforeCommand(DirectBuffer buffer, int offset, int length, long timestampMicros) {
        if (isBeyond(timestampMicros)) {
            reachEnd(timestampMicros);
        }
    }

    /** Returns whether a next command with this time would be outside of the range. */
    private boolean isBeyond(long time) {
        return time >= range.until() || exchange.commandNumber() >= range.lastCommand();
    }

    /** Only the first call counts. */
    private End reachEnd(long logTime) {
        End reached = end;
        if (reached == null) {
            reached = new End(
                    exchange.commandNumber(),
                    exchange.outputNumber(),
                    exchange.view().time(),
                    logTime);
            end = reached;
            atEnd.accept(exchange);
        }
        return reached;
    }

    private void pass(DirectBuffer buffer, int offset, int length) {
        if (end == null || Messages.numberOfOutput(buffer, offset) <= end.output()) {
            outputs.onOutput(buffer, offset, length);
        }
    }
}
