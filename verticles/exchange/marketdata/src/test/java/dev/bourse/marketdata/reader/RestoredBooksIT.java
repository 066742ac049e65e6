package dev.bourse.marketdata.reader;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bourse.exchange.archive.ArchivedExchange;
import dev.bourse.exchange.client.AnswerListener;
import dev.bourse.exchange.client.ConnectedOutputs;
import dev.bourse.exchange.client.ExchangeAnswer;
import dev.bourse.exchange.client.ExchangeClient;
import dev.bourse.exchange.client.ExchangeConnection;
import dev.bourse.exchange.follow.ModelSnapshots;
import dev.bourse.exchange.follow.ModelStart;
import dev.bourse.exchange.follow.ModelSubscription;
import dev.bourse.exchange.follow.OutputFollower;
import dev.bourse.exchange.follow.SnapshotOptions;
import dev.bourse.exchange.output.FollowedOutputs;
import dev.bourse.exchange.output.ReconnectingOutputs;
import dev.bourse.exchange.sequencer.NodeOptions;
import dev.bourse.exchange.sequencer.NodeOptions.JournalOptions;
import dev.bourse.exchange.sequencer.SequencerNode;
import dev.bourse.exchange.session.Messages;
import dev.bourse.exchange.simulation.SimulatedSession;
import dev.bourse.marketdata.market.BookText;
import dev.bourse.marketdata.market.MarketLimits;
import dev.bourse.marketdata.market.MarketListener;
import dev.bourse.marketdata.market.MarketModel;
import dev.bourse.platform.process.FreePorts;
import java.io.IOException;
import java.nio.ByteOrder;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import org.agrona.DirectBuffer;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A scripted day of a real exchange node, whose books are later restored from the archive. */
class RestoredBooksIT {
    private static final int COMMANDS = 6_000;
    private static final int INSTRUMENTS = 3;
    /** Offset of the time in an output. */
    private static final int TIMESTAMP = Messages.HEADER + 2 * Long.BYTES;

    private static final long TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(120);

    @TempDir
    private Path folder = Path.of("");

    private final long end = System.nanoTime() + TIMEOUT_NANOS;
    private final MarketModel live = market();
    /** The books that the live reader saw, by their time in microseconds. */
    private final NavigableMap<Long, Seen> seen = new TreeMap<>();

    private record Seen(long sequence, Map<String, List<String>> books) {}

    private static final class Ignored implements AnswerListener {
        @Override
        public void onAnswer(long correlationId, ExchangeAnswer answer) {}

        @Override
        public void onUnknown(long correlationId, String why) {}
    }

    @Test
    @DisplayName("At each moment of the day, the restored books equal those that a live reader saw at that sequence")
    void restoresTheBooksOfEachMoment() throws IOException {
        Path archive = folder.resolve("archive");
        try (SequencerNode node = SequencerNode.start(archiving(archive), why -> {});
                ReconnectingOutputs outputs = new ReconnectingOutputs(ConnectedOutputs.over(() -> connect(node)), 1);
                ExchangeConnection connection = connect(node);
                ExchangeClient client =
                        ExchangeClient.start(connection.aeron(), connection.client(), 1 << 20, new Ignored())) {
            SimulatedSession session =
                    new SimulatedSession(new SimulatedSession.Settings(7, INSTRUMENTS, 20, 200, false));
            for (int i = 0; i < COMMANDS; i++) {
                int length = session.next();
                until(() -> client.send(session.buffer(), 0, length), outputs);
                follow(outputs);
            }
            until(() -> seen.size() > 20, outputs);
            node.requestSnapshot();
            until(() -> isArchived(archive, seen.lastKey()), outputs);
        }

        for (Map.Entry<Long, Seen> moment : List.of(
                seen.firstEntry(), seen.higherEntry(seen.lastKey() / 2 + seen.firstKey() / 2), seen.lastEntry())) {
            for (Duration history : List.of(Duration.ZERO, Duration.ofDays(1))) {
                ArchivedExchange restored = ArchivedExchange.at(archive, instant(moment.getKey()), history);
                MarketModel market = replay(restored);

                assertThat(market.number()).isEqualTo(moment.getValue().sequence());
                assertThat(books(market)).isEqualTo(moment.getValue().books()).isNotEmpty();
            }
        }
    }

    private void until(BooleanSupplier reached, FollowedOutputs outputs) {
        while (!reached.getAsBoolean()) {
            follow(outputs);
            Thread.yield();
            if (System.nanoTime() - end > 0) {
                throw new AssertionError("timeout at output " + live.number() + ", " + outputs.state());
            }
        }
    }

    /** Notes the books between two times of the log, so that no further output belongs to the moment. */
    private void follow(FollowedOutputs outputs) {
        outputs.poll((number, buffer, offset, length) -> {
            boolean isDue = number >= (seen.size() + 1) * 500L;
            if (isDue && buffer.getLong(offset + TIMESTAMP, ByteOrder.LITTLE_ENDIAN) > live.time()) {
                seen.put(live.time(), new Seen(live.number(), books(live)));
            }
            live.onOutput(buffer, offset, length);
        });
    }

    private static MarketModel replay(ArchivedExchange restored) {
        Restored follower = new Restored();
        ModelSnapshots none = new ModelSnapshots("restored", SnapshotOptions.none());
        try (ModelSubscription subscription = new ModelSubscription(restored, none, follower)) {
            while (subscription.next() <= restored.outputNumber()) {
                subscription.poll();
            }
        }
        return follower.market;
    }

    private static final class Restored implements OutputFollower {
        private MarketModel market = market();

        @Override
        public void begin(ModelStart start) {
            market = market();
            start.fill(market);
        }

        @Override
        public void onOutput(long number, DirectBuffer buffer, int offset, int length) {
            market.onOutput(buffer, offset, length);
        }
    }

    private static boolean isArchived(Path archive, long time) {
        try {
            return ArchivedExchange.at(archive, instant(time), Duration.ZERO).outputNumber() > 0;
        } catch (IOException incomplete) {
            return false;
        }
    }

    private static MarketModel market() {
        return new MarketModel(MarketLimits.DEFAULTS, new MarketListener() {});
    }

    private static Map<String, List<String>> books(MarketModel market) {
        return market.instruments().stream()
                .collect(Collectors.toMap(
                        instrument -> instrument.definition().symbol(), instrument -> BookText.of(instrument.book())));
    }

    private static Instant instant(long micros) {
        return Instant.EPOCH.plus(micros, ChronoUnit.MICROS);
    }

    private static ExchangeConnection connect(SequencerNode node) {
        return node.connect(Duration.ofSeconds(5), failure -> {});
    }

    private NodeOptions archiving(Path archive) throws IOException {
        NodeOptions local = NodeOptions.local(folder, 0, 1, FreePorts.firstOf(10));
        JournalOptions journal = local.journal();
        return new NodeOptions(
                local.directory(),
                0,
                local.ports(),
                local.secrets(),
                local.timeouts(),
                new JournalOptions(
                        0,
                        journal.segmentBytes(),
                        journal.snapshotInterval(),
                        journal.retainedSnapshots(),
                        journal.retainedOutputBytes(),
                        journal.minimumFreeBytes(),
                        archive.toString(),
                        journal.archiveInterval()),
                local.resources(),
                local.sessions());
    }
}
