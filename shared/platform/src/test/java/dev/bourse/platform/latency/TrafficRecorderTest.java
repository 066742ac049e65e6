package dev.bourse.platform.latency;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class TrafficRecorderTest {
    private final TrafficRecorder recorder = new TrafficRecorder();
    private long now;
    private long sequence;

    @Test
    void theMessagesAroundALateOneAreKeptHoweverManyFollow() {
        pass(5_000);
        late();
        pass(50_000);
        collectAfter(TrafficRecorder.AFTER_NANOS);

        assertThat(recorder.breaches().getFirst().traffic().stream()
                        .map(Breach.Passage::sequence)
                        .toList())
                .isEqualTo(LongStream.rangeClosed(4_001, 6_001).boxed().toList());
    }

    @Test
    void aBreachWaitsForLaterMessages() {
        late();
        collectAfter(TrafficRecorder.AFTER_NANOS - 1);
        pass(1);
        collectAfter(1);

        assertThat(recorder.breaches().getFirst().traffic())
                .extracting(Breach.Passage::sequence)
                .containsExactly(1L, 2L);
    }

    @Test
    void oneIncidentIsOneBreach() {
        late();
        late();
        collectAfter(TrafficRecorder.AFTER_NANOS);
        late();
        collectAfter(TrafficRecorder.AFTER_NANOS);

        assertThat(recorder.breaches())
                .extracting(breach -> breach.late().sequence())
                .containsExactly(1L);
    }

    @Test
    void onlyTheNewestBreachesAreKept() {
        for (int i = 0; i < 40; i++) {
            late();
            collectAfter(TrafficRecorder.AFTER_NANOS);
            now += TrafficRecorder.HOLD_OFF_NANOS;
        }

        assertThat(recorder.breaches())
                .extracting(breach -> breach.late().sequence())
                .hasSize(TrafficRecorder.MAX_BREACHES)
                .startsWith(40L, 39L);
    }

    private void pass(int messages) {
        for (int i = 0; i < messages; i++) {
            recorder.record(FlowHop.STATE, now, 10, 1, 0, ++sequence);
        }
    }

    private void late() {
        recorder.trigger(recorder.record(FlowHop.STATE, now, 900, 1, 0, ++sequence), now, 100);
    }

    private void collectAfter(long nanos) {
        now += nanos;
        recorder.collect(now);
    }
}
