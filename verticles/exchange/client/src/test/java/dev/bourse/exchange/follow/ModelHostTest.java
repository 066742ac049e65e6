package dev.bourse.exchange.follow;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.hamcrest.Matchers.equalTo;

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
        await().until(host::number, equalTo(100L));
        assertThat(ask()).isTrue();
        await().until(() -> List.copyOf(answers), equalTo(List.of(source.all().hash)));
    }

    @Test
    void aRunningModelFollowsARestoreWhetherTheNewTimelineIsLongerOrShorter() {
        RestorableExchange exchange = new RestorableExchange(1).trade(10).purge();
        long fork = exchange.trade(10).size();
        host = new ModelHost<>(
                exchange, new ModelSnapshots("digest", SnapshotOptions.none()), Digest::new, Clock.SYSTEM, MAX_QUERIES);
        host.start();
        await().until(host::number, equalTo(exchange.trade(50).size()));

        await().until(host::number, equalTo(exchange.restore(fork).trade(200).size()));
        await().until(host::number, equalTo(exchange.restore(fork).size()));

        assertThat(host.timesSeeded()).isEqualTo(3);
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
        await().until(() -> List.copyOf(answers), equalTo(List.of("invalid query")));
        await().until(host::number, equalTo(100L));
        assertThat(host.failure()).isEmpty();
    }

    @Test
    void queriesAreRejectedIfTooManyWaitOrTheHostIsClosed() {
        for (int i = 0; i < MAX_QUERIES; i++) {
            assertThat(ask()).isTrue();
        }
        assertThat(ask()).isFalse();
        host.start();
        await().until(answers::size, equalTo(MAX_QUERIES));
        host.close();
        assertThat(ask()).isFalse();
    }

    @Test
    void anInvalidOutputStopsTheModelWhichStillAnswersQueries() {
        broken.set(51);
        host.start();
        await().until(() -> host.failure().orElse(""), equalTo("digest stopped at output 50: no such asset"));
        assertThat(ask()).isTrue();
        await().until(answers::size, equalTo(1));
    }

    @Test
    void aModelThatStoppedCanStartAgain() {
        broken.set(51);
        host.start();
        await().until(() -> host.failure().isPresent());
        broken.set(Long.MAX_VALUE);
        host.restart();
        await().until(host::number, equalTo(100L));
        assertThat(host.failure()).isEmpty();
        assertThat(ask()).isTrue();
        await().until(() -> List.copyOf(answers), equalTo(List.of(source.all().hash)));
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
        await().until(() -> host.failure().orElse(""), equalTo("digest is stalled after output 50: no such asset"));
        broken.set(Long.MAX_VALUE);
        await().until(host::number, equalTo(100L));
        assertThat(host.failure()).isEmpty();
        assertThat(ask()).isTrue();
        await().until(() -> List.copyOf(answers), equalTo(List.of(source.all().hash)));
    }

    @Test
    void itContinuesFromItsSnapshotAfterARestart(@TempDir Path folder) {
        SnapshotOptions each = new SnapshotOptions(folder, Duration.ofNanos(1), 1);
        ModelSnapshots snapshots = new ModelSnapshots("digest", each);
        host = new ModelHost<>(source, snapshots, Digest::new, Clock.SYSTEM, MAX_QUERIES);
        host.start();
        await().until(snapshots::output, equalTo(100L));
        host.close();
        source.delete(99);
        host = host(each);
        host.start();
        await().until(host::number, equalTo(100L));
        assertThat(ask()).isTrue();
        await().until(() -> List.copyOf(answers), equalTo(List.of(source.all().hash)));
    }

    private boolean ask() {
        return host.ask(digest -> digest.hash, answers::add, answers::add);
    }
}
