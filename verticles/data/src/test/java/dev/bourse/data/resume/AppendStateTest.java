package dev.bourse.data.resume;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.bourse.data.resume.AppendState.Decision;
import dev.bourse.platform.log.AppendResult.Outcome;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class AppendStateTest {
    private final AppendState state = new AppendState();

    @Test
    void oneAppendIsInFlightAtATime() {
        state.begin();

        assertThat(state.ready()).isFalse();
        assertThatThrownBy(state::begin).hasMessage("an append to the partition is in flight");
        assertThat(state.answered(Outcome.APPENDED)).isEqualTo(Decision.PUBLISH);
        assertThat(state.ready()).isTrue();
    }

    @Test
    void failedAppendsAreRepeated() {
        state.begin();

        assertThat(Stream.generate(() -> state.answered(Outcome.FULL)).limit(6)).containsOnly(Decision.RETRY_FULL);
        assertThat(state.ready()).isFalse();
        assertThat(Stream.generate(state::failed).limit(6)).containsOnly(Decision.RETRY);
        assertThat(state.answered(Outcome.APPENDED)).isEqualTo(Decision.PUBLISH);
    }

    @Test
    void aFencedOwnerStops() {
        for (Outcome outcome : List.of(Outcome.FENCED, Outcome.OUT_OF_ORDER)) {
            AppendState fenced = new AppendState();
            fenced.begin();

            assertThat(fenced.answered(outcome)).isEqualTo(Decision.STOP);
            assertThat(fenced.ready()).isFalse();
            assertThatThrownBy(fenced::begin).hasMessage("the partition was released");
        }
    }

    @Test
    void answersAfterTheReleaseAreIgnored() {
        for (Outcome outcome : Outcome.values()) {
            AppendState closed = new AppendState();
            closed.begin();
            closed.close();

            assertThat(closed.answered(outcome)).isEqualTo(Decision.IGNORE);
            assertThat(closed.inFlight()).isFalse();
        }
        state.begin();
        state.close();
        assertThat(state.failed()).isEqualTo(Decision.IGNORE);
    }
}
