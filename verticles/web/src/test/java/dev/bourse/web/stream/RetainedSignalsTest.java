package dev.bourse.web.stream;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.bourse.market.message.BatchHeader;
import dev.bourse.market.message.Signal;
import dev.bourse.market.message.SignalBatch;
import dev.bourse.platform.api.Api;
import dev.bourse.platform.log.LostLog;
import dev.bourse.web.StateBatches;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class RetainedSignalsTest {
    private static final long BYTES = 500_000;
    private final RetainedSignals signals = loaded(BYTES, 0);

    @Test
    void pagesFromAlternatingProcessesContainEachSignalOnce() {
        List<SignalBatch> batches = List.of(batch(0, 1, 10), batch(1, 1, 20), batch(0, 2, 30), batch(1, 2, 40));
        RetainedSignals restarted = loaded(BYTES, 50);
        batches.forEach(signals::add);
        Stream.of(1, 3, 0, 2).map(batches::get).forEach(restarted::add);

        List<String> ids = new ArrayList<>();
        String cursor = "oldest";
        for (int page = 0; page < 8; page++) {
            for (Api.Signal signal : (page % 2 == 0 ? signals : restarted)
                    .page(cursor, any -> true, 2)
                    .signals()) {
                ids.add(signal.id());
                cursor = signal.cursor().orElseThrow();
            }
        }

        assertThat(ids)
                .isEqualTo(batches.stream()
                        .flatMap(batch -> batch.signals().stream())
                        .map(Signal::id)
                        .toList());
    }

    @Test
    void aProcessThatLagsBehindTheCursorRepeatsNothing() {
        String cursor = after(batch(0, 1, 10));
        RetainedSignals lagging = loaded(BYTES, 0);
        assertThat(lagging.page(cursor, any -> true, 9).signals()).isEmpty();
        lagging.add(batch(0, 1, 10));
        lagging.add(batch(0, 2, 20));

        assertThat(lagging.page(cursor, any -> true, 9).signals())
                .map(Api.Signal::sequence)
                .containsExactly(20L, 21L, 22L);
    }

    @Test
    void aCursorExpiresWhenItsNextSignalIsDropped() {
        String cursor = after(batch(0, 1, 10));
        LongStream.range(1, 2_000).forEach(sequence -> signals.add(batch(1, sequence, 10 + sequence)));

        assertThatThrownBy(() -> signals.open(cursor)).hasMessageContaining("no longer retained");
        assertThat(signals.page("oldest", any -> true, 9).signals()).hasSize(9);
    }

    @Test
    void aCursorExpiresWithItsLogEvenIfTheSequencesAreReused() {
        String cursor = after(batch(0, 1, 10));
        RetainedSignals reset = loaded(BYTES, 20);
        assertThatThrownBy(() -> reset.open(cursor)).hasMessageContaining("was deleted");
        reset.add(batch(0, 1, 30));
        assertThatThrownBy(() -> reset.open(cursor)).hasMessageContaining("was deleted");
    }

    @Test
    void anAcceptedLossExpiresEarlierCursorsButNotLaterOnes() {
        AtomicLong losses = new AtomicLong();
        RetainedSignals retained = new RetainedSignals(2, BYTES, 0, losses::get);
        retained.loadedWhen(() -> true);
        retained.add(batch(0, 1, 10));
        String before = retained.open("latest").toString();

        losses.set(1);
        String after = retained.open("latest").toString();
        retained.add(batch(0, LostLog.afterAcceptedLoss(1) + 1, 20));

        assertThatThrownBy(() -> retained.open(before)).hasMessageContaining("accepted a loss");
        assertThat(retained.page(after, any -> true, 9).signals())
                .map(Api.Signal::sequence)
                .containsExactly(20L, 21L, 22L);
    }

    @Test
    void aTruncatedCursorIsRejected() {
        String cursor = after(batch(0, 1, 10));

        assertThat(IntStream.range(0, cursor.length()))
                .allMatch(length ->
                        SignalCursor.parse(cursor.substring(0, length)).isEmpty());
    }

    static RetainedSignals loaded(long bytes, long startedNanos) {
        RetainedSignals retained = new RetainedSignals(2, bytes, startedNanos, () -> 0);
        retained.loadedWhen(() -> true);
        return retained;
    }

    private String after(SignalBatch batch) {
        signals.add(batch);
        return signals.open("latest").toString();
    }

    private static SignalBatch batch(int partition, long sequence, long time) {
        return new SignalBatch(
                new BatchHeader(partition, 1, sequence, 0, 0, time),
                LongStream.range(time, time + 3)
                        .mapToObj(tick -> StateBatches.signal(partition, tick, "UP"))
                        .toList());
    }
}
