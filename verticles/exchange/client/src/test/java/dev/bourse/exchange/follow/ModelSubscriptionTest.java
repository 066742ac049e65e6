package dev.bourse.exchange.follow;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.bourse.exchange.output.ExchangeReplacedException;
import dev.bourse.exchange.snapshot.SnapshotWriter;
import dev.bourse.exchange.state.Timelines;
import dev.bourse.market.snapshot.DataVersion;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.LongConsumer;
import java.util.stream.Stream;
import org.agrona.DirectBuffer;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Models start from the right state, and report the reason if they cannot. */
class ModelSubscriptionTest {
    @TempDir
    Path folder;

    private final RecordedSource source = new RecordedSource().append(1, 10);

    @Test
    @DisplayName("A model without a snapshot starts at output 1, and after a restart at its snapshot")
    void startsFromItsSnapshot() {
        try (FollowedDigest reader = new FollowedDigest(source, folder, Duration.ZERO).readTo(10)) {
            reader.snapshot();
            assertThat(reader.starts).containsExactly("FIRST 0 missed 0");
        }
        source.append(1, 10);
        try (FollowedDigest reader = new FollowedDigest(source, folder, Duration.ZERO).readTo(20)) {
            assertThat(reader.starts).containsExactly("SNAPSHOT 10 missed 0");
            assertThat(reader.model.hash).isEqualTo(source.all().hash);
            assertThat(reader.snapshots.unusable()).isZero();
        }
    }

    @Test
    @DisplayName("A model of an exchange without outputs is up to date until the first output")
    void isUpToDateWithoutOutputs() {
        RecordedSource empty = new RecordedSource();
        try (FollowedDigest reader = new FollowedDigest(empty, folder, Duration.ZERO)) {
            assertThat(reader.subscription.isAtBeginning()).isFalse();
            reader.subscription.poll();
            assertThat(reader.subscription.isAtBeginning()).isTrue();
            empty.append(1, 1);
            reader.readTo(1);
            assertThat(reader.subscription.isAtBeginning()).isFalse();
        }
    }

    @Test
    @DisplayName("The two newest snapshots are kept, and unfinished ones are ignored")
    void keepsTheTwoNewestSnapshots() throws IOException {
        try (FollowedDigest reader = new FollowedDigest(source, folder, Duration.ZERO)) {
            for (int i = 1; i <= 4; i++) {
                source.append(1, 5);
                reader.readTo(10 + 5L * i).snapshot();
            }
        }
        Files.writeString(folder.resolve("digest-000000000009.snapshot.unfinished"), "torn");
        assertThat(files())
                .containsExactly(
                        "digest-000000000003.snapshot",
                        "digest-000000000004.snapshot",
                        "digest-000000000009.snapshot.unfinished");
        try (FollowedDigest reader = new FollowedDigest(source, folder, Duration.ZERO).readTo(30)) {
            assertThat(reader.starts).containsExactly("SNAPSHOT 30 missed 0");
        }
    }

    @Test
    @DisplayName("If a snapshot has a changed byte or is truncated, the one before it is used")
    void ignoresDamagedSnapshots() throws IOException {
        twoSnapshots();
        Path newest = folder.resolve("digest-000000000002.snapshot");
        byte[] whole = Files.readAllBytes(newest);
        for (int at = 0; at < whole.length; at++) {
            byte[] changed = whole.clone();
            changed[at] ^= 0x10;
            Files.write(newest, changed);
            startsFromTheFirst("byte " + at + " changed");
            Files.write(newest, Arrays.copyOf(whole, at));
            startsFromTheFirst("truncated at " + at);
        }
    }

    @Test
    @DisplayName("The snapshot of a newer release is refused, and stays as it is")
    void refusesANewerSnapshot() throws IOException {
        twoSnapshots();
        Path newer = folder.resolve("digest-000000000009.snapshot");
        SnapshotBuffer bytes = new SnapshotBuffer();
        SnapshotWriter writer = new SnapshotWriter(bytes);
        writer.integer("version", DataVersion.NEWEST + 1);
        writer.finish();
        SnapshotFile.write(newer, bytes);

        try (FollowedDigest reader = new FollowedDigest(source, folder, Duration.ZERO)) {
            reader.subscription.poll();

            assertThat(reader.starts).isEmpty();
            assertThat(reader.subscription.state()).contains(newer.toString(), "A newer release wrote it");
            assertThat(newer).hasSize(bytes.length());
        }
    }

    @Test
    @DisplayName("A latest snapshot that is too old is rejected before a start, and an earlier one is never loaded")
    void rejectsASnapshotThatIsTooOld() throws IOException {
        Path old = folder.resolve("digest-000000000001.snapshot");
        SnapshotBuffer bytes = new SnapshotBuffer();
        SnapshotWriter writer = new SnapshotWriter(bytes);
        writer.integer("version", DataVersion.OLDEST - 1);
        writer.finish();
        SnapshotFile.write(old, bytes);

        try (FollowedDigest reader = new FollowedDigest(source, folder, Duration.ZERO)) {
            assertThatThrownBy(reader.snapshots::rejectIfTooOld)
                    .hasMessageContainingAll(old.toString(), DataVersion.HOW_TO_UPGRADE);
            Files.write(folder.resolve("digest-000000000002.snapshot"), new byte[] {1});
            reader.snapshots.rejectIfTooOld();
            reader.subscription.poll();

            assertThat(reader.starts).containsExactly("FIRST 0 missed 0");
            assertThat(reader.snapshots.unusable()).isEqualTo(2);
        }
    }

    @Test
    @DisplayName("Snapshots of another exchange are ignored, whether it has more or fewer outputs")
    void ignoresSnapshotsOfAnotherExchange() {
        twoSnapshots();
        RecordedSource longer = new RecordedSource().append(2, 40);
        try (FollowedDigest reader = new FollowedDigest(longer, folder, Duration.ZERO).readTo(40)) {
            assertThat(reader.starts).containsExactly("FIRST 0 missed 0");
            assertThat(reader.snapshots.unusable()).isEqualTo(2);
            assertThat(reader.model.hash).isEqualTo(longer.all().hash);
            reader.snapshot();
        }
        RecordedSource shorter = new RecordedSource().append(3, 5);
        try (FollowedDigest reader = new FollowedDigest(shorter, folder, Duration.ZERO).readTo(5)) {
            assertThat(reader.starts).containsExactly("FIRST 0 missed 0");
            assertThat(reader.model.hash).isEqualTo(shorter.all().hash);
        }
    }

    @Test
    @DisplayName(
            "If the exchange is replaced by another one, the reader fails and the next one" + " ignores its snapshots")
    void failsIfTheExchangeIsReplaced() {
        try (FollowedDigest reader = new FollowedDigest(source, folder, Duration.ZERO).readTo(10)) {
            reader.snapshot();
            source.replaceExchange(2, 40);
            assertThatThrownBy(() -> reader.readTo(11))
                    .isInstanceOf(ExchangeReplacedException.class)
                    .hasMessageContaining("output 10 differs from the one that was read before");
        }
        try (FollowedDigest reader = new FollowedDigest(source, folder, Duration.ZERO).readTo(40)) {
            assertThat(reader.starts).containsExactly("FIRST 0 missed 0");
            assertThat(reader.model.hash).isEqualTo(source.all().hash);
            source.replaceExchange(3, 5);
            assertThatThrownBy(() -> reader.readTo(41))
                    .isInstanceOf(ExchangeReplacedException.class)
                    .hasMessageContaining("has output 40, but the last output of the exchange is 5");
        }
    }

    @Test
    @DisplayName("After a reconnection no output is missing or duplicated")
    void continuesAfterAReconnection() {
        try (FollowedDigest reader = new FollowedDigest(source, folder, Duration.ZERO).readTo(10)) {
            source.replaceExchange(1, 25);
            reader.readTo(25);
            assertThat(reader.starts).containsExactly("FIRST 0 missed 0");
            assertThat(reader.model.hash).isEqualTo(source.all().hash);
        }
    }

    @Test
    @DisplayName("If output 1 was purged, a model without a snapshot starts from the exchange's state")
    void startsFromTheExchangesState() {
        source.delete(6);
        try (FollowedDigest reader = new FollowedDigest(source, folder, Duration.ZERO).readTo(10)) {
            assertThat(reader.starts).containsExactly("FIRST 0 missed 0", "EXCHANGE_STATE 6 missed 0");
            assertThat(reader.subscription.timesSeeded()).isEqualTo(1);
            assertThat(reader.subscription.missed()).isZero();
        }
    }

    @Test
    @DisplayName("If needed outputs are purged, a model continues from the exchange's state and"
            + " counts the missed outputs")
    void countsMissedOutputs() {
        try (FollowedDigest reader = new FollowedDigest(source, folder, Duration.ZERO).readTo(10)) {
            reader.snapshot();
            source.append(1, 10).delete(15);
            reader.readTo(20);
            assertThat(reader.starts).containsExactly("FIRST 0 missed 0", "EXCHANGE_STATE 15 missed 5");
        }
        try (FollowedDigest reader = new FollowedDigest(source, folder, Duration.ZERO).readTo(20)) {
            assertThat(reader.starts).containsExactly("EXCHANGE_STATE 15 missed 5");
            assertThat(reader.subscription.missed()).isEqualTo(5);
        }
    }

    @Test
    void recordsAreComparedAgainIfARestoreAbandonsWhatTheModelHasNotReachedYet() {
        RestorableExchange exchange = new RestorableExchange(1).trade(200);
        long fork = exchange.size();
        Records records = new Records(exchange.trade(20).size(), 0);

        records.follow(exchange, 0, () -> exchange.restore(fork).trade(100));

        assertThat(records.comparedWith).containsExactly(1, 2);
    }

    @Test
    void aRestoreBetweenTheStartOfAModelAndItsFirstConnectionIsNoticed() {
        RestorableExchange exchange = new RestorableExchange(1).trade(200);
        long fork = exchange.size();
        long last = exchange.trade(20).size();
        Records records = new Records(last, last);

        records.follow(exchange, last, () -> exchange.restore(fork).trade(100));

        assertThat(records.comparedWith).containsExactly(1, 2);
    }

    @Test
    void aRestoreBetweenTheEndOfTheArchiveAndTheOutputsOfTheNodesIsNoticed() {
        RestorableExchange exchange = new RestorableExchange(1).trade(200);
        long fork = exchange.size();
        long archived = exchange.trade(20).purge().size();
        Records records = new Records(0, 0);

        records.follow(exchange, archived, () -> exchange.restore(fork).trade(100));

        assertThat(records.comparedWith).containsExactly(1, 2);
    }

    /** Keeps records up to the output {@code last}, and starts its model after the output {@code start}. */
    private static final class Records implements OutputFollower {
        private final List<Integer> comparedWith = new ArrayList<>();
        private final long last;
        private final long start;
        private LongConsumer reached = number -> {};

        Records(long last, long start) {
            this.last = last;
            this.start = start;
        }

        /** Reads all outputs, and runs the restore once, as soon as the model has this output. */
        void follow(RestorableExchange exchange, long output, Runnable restore) {
            reached = number -> {
                if (number == output && exchange.timelines().all().size() == 1) {
                    restore.run();
                }
            };
            ModelSnapshots none = new ModelSnapshots("records", SnapshotOptions.none());
            try (ModelSubscription subscription = new ModelSubscription(exchange, none, this)) {
                for (int poll = 0; poll < 100; poll++) {
                    subscription.poll();
                }
                assertThat(subscription.next()).isEqualTo(exchange.size() + 1);
            }
        }

        @Override
        public boolean keepsRecords() {
            return true;
        }

        @Override
        public long resume(Timelines exchange) {
            comparedWith.add(exchange.current().number());
            return last;
        }

        @Override
        public ModelStart first() {
            return new ModelStart(ModelStart.Kind.SNAPSHOT, start, 0, model -> {});
        }

        @Override
        public void begin(ModelStart begun) {
            reached.accept(begun.number());
        }

        @Override
        public void onOutput(long number, DirectBuffer buffer, int offset, int length) {
            reached.accept(number);
        }
    }

    private void twoSnapshots() {
        try (FollowedDigest reader = new FollowedDigest(source, folder, Duration.ZERO).readTo(10)) {
            reader.snapshot();
            source.append(1, 10);
            reader.readTo(20).snapshot();
        }
    }

    private void startsFromTheFirst(String what) {
        try (FollowedDigest reader = new FollowedDigest(source, folder, Duration.ZERO).readTo(20)) {
            assertThat(reader.starts).as(what).containsExactly("SNAPSHOT 10 missed 0");
            assertThat(reader.snapshots.unusable()).as(what).isEqualTo(1);
            assertThat(reader.model.hash).as(what).isEqualTo(source.all().hash);
        }
    }

    private List<String> files() throws IOException {
        try (Stream<Path> all = Files.list(folder)) {
            return all.map(path -> path.getFileName().toString()).sorted().toList();
        }
    }
}
