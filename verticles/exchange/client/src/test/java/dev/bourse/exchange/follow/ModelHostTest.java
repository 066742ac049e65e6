package dev.bourse.exchange.follow;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bourse.platform.cluster.Eventually;
import dev.bourse.platform.time.Clock;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;
import org.agrona.DirectBuffer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ModelHostTest {
    private static final int MAX_QUERIES = 4;

    private final RecordedSource source = new RecordedSource().append(1, 100);
    private final AtomicLong broken = new AtomicLong(Long.MAX_VALUE);
    private final List<Object> answers = new CopyOnWriteArrayList<>();
    private ModelHost<Digest> host = host(SnapshotOptions.none());

    private ModelHost<Digest> host(SnapshotOptions snapshots) {
        return new ModelHost<>(
                source, new ModelSnapshots("digest", snapshots), BreakingDigest::new, Clock.SYSTEM, MAX_QUERIES);
    }

    /** Fails at one of the outputs. */
    private final class BreakingDigest extends Digest {
        @Override
        public void onOutput(DirectBuffer buffer, int offset, int length) {
            if (number + 1 == broken.get()) {
                throw new IllegalStateException("no such asset");
            }
            super.onOutput(buffer, offset, length);
        }
    }

    @AfterEach
    void close() {
        host.close();
    }

    @Test
    void theModelHasAllOutputsAndAnswersOnItsOwnThread() {
        host.start();
        Eventually.equal(100L, host::number);
        assertThat(ask()).isTrue();
        Eventually.equal(List.of(source.all().hash), () -> List.copyOf(answers));
    }

    @Test
    void aRunningModelFollowsARestoreWhetherTheNewTimelineIsLongerOrShorter() {
        RestorableExchange exchange = new RestorableExchange(1).trade(10).purge();
        long fork = exchange.trade(10).size();
        host = new ModelHost<>(
                exchange, new ModelSnapshots("digest", SnapshotOptions.none()), Digest::new, Clock.SYSTEM, MAX_QUERIES);
        host.start();
        Eventually.equal(exchange.trade(50).size(), host::number);

        Eventually.equal(exchange.restore(fork).trade(200).size(), host::number);
        Eventually.equal(exchange.restore(fork).size(), host::number);

        assertThat(host.seeds()).isEqualTo(3);
        assertThat(host.failure()).isEmpty();
    }

    @Test
    void aFailedQueryIsReportedAndTheModelContinues() {
        host.start();
        host.ask(
                digest -> {
                    throw new IllegalArgumentException("invalid query");
                },
                answers::add,
                fault -> answers.add(fault.getMessage()));
        Eventually.equal(List.of("invalid query"), () -> List.copyOf(answers));
        Eventually.equal(100L, host::number);
        assertThat(host.failure()).isEmpty();
    }

    @Test
    void queriesAreRejectedIfTooManyWaitOrTheHostIsClosed() {
        for (int i = 0; i < MAX_QUERIES; i++) {
            assertThat(ask()).isTrue();
        }
        assertThat(ask()).isFalse();
        host.start();
        Eventually.equal(MAX_QUERIES, answers::size);
        host.close();
        assertThat(ask()).isFalse();
    }

    @Test
    void anInvalidOutputStopsTheModelWhichStillAnswersQueries() {
        broken.set(51);
        host.start();
        Eventually.equal(
                "digest stopped at output 50: no such asset",
                () -> host.failure().orElse(""));
        assertThat(ask()).isTrue();
        Eventually.equal(1, answers::size);
    }

    @Test
    void aModelThatStoppedCanStartAgain() {
        broken.set(51);
        host.start();
        Eventually.equal(true, () -> host.failure().isPresent());
        broken.set(Long.MAX_VALUE);
        host.restart();
        Eventually.equal(100L, host::number);
        assertThat(host.failure()).isEmpty();
        assertThat(ask()).isTrue();
        Eventually.equal(List.of(source.all().hash), () -> List.copyOf(answers));
    }

    @Test
    void anOutputThatCannotBeAppliedNowIsAppliedLater() {
        host =
                new ModelHost<>(
                        source,
                        new ModelSnapshots("digest", SnapshotOptions.none()),
                        BreakingDigest::new,
                        Clock.SYSTEM,
                        MAX_QUERIES) {
                    @Override
                    protected boolean isTemporary(RuntimeException fault) {
                        return true;
                    }
                };
        broken.set(51);
        host.start();
        Eventually.equal(
                "digest waits after output 50: no such asset",
                () -> host.failure().orElse(""));
        broken.set(Long.MAX_VALUE);
        Eventually.equal(100L, host::number);
        assertThat(host.failure()).isEmpty();
        assertThat(ask()).isTrue();
        Eventually.equal(List.of(source.all().hash), () -> List.copyOf(answers));
    }

    @Test
    void itContinuesFromItsSnapshotAfterARestart(@TempDir Path folder) {
        SnapshotOptions each = new SnapshotOptions(folder, Duration.ofNanos(1), 1);
        ModelSnapshots snapshots = new ModelSnapshots("digest", each);
        host = new ModelHost<>(source, snapshots, Digest::new, Clock.SYSTEM, MAX_QUERIES);
        host.start();
        Eventually.equal(100L, snapshots::output);
        host.close();
        source.delete(99);
        host = host(each);
        host.start();
        Eventually.equal(100L, host::number);
        assertThat(ask()).isTrue();
        Eventually.equal(List.of(source.all().hash), () -> List.copyOf(answers));
    }

    private boolean ask() {
        return host.ask(digest -> digest.hash, answers::add, answers::add);
    }
}
