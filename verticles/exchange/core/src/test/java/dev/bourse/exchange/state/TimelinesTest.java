package dev.bourse.exchange.state;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;

class TimelinesTest {
    private static final Timelines FIRST = Timelines.NONE.with(new Timeline(1, 0xA1, 0));
    private static final Timelines SECOND = FIRST.with(new Timeline(2, 0xB2, 100));
    /** The backup of output 100 once more, and an older one. */
    private static final Timelines AGAIN = FIRST.with(new Timeline(3, 0xC3, 100));

    private static final Timelines OLDER = FIRST.with(new Timeline(4, 0xD4, 60));

    @Test
    void aPositionUpToTheForkIsOnTheHistory() {
        assertThat(SECOND.locate(FIRST, 100)).isEqualTo(new Timelines.OnHistory());
        assertThat(SECOND.locate(SECOND, 5_000)).isEqualTo(new Timelines.OnHistory());
        assertThat(SECOND.locate(AGAIN, 100)).isEqualTo(new Timelines.OnHistory());
        assertThat(SECOND.locate(Timelines.NONE, 0)).isEqualTo(new Timelines.OnHistory());
    }

    @Test
    void aPositionAfterTheForkIsAbandonedAtTheEarlierOfBothForks() {
        assertThat(SECOND.locate(FIRST, 101)).isEqualTo(new Timelines.Abandoned(100));
        assertThat(AGAIN.locate(SECOND, 101)).isEqualTo(new Timelines.Abandoned(100));
        assertThat(OLDER.locate(SECOND, 500)).isEqualTo(new Timelines.Abandoned(60));
        assertThat(SECOND.locate(OLDER, 80)).isEqualTo(new Timelines.Abandoned(60));
    }

    @Test
    void twoRestoresWithTheSameNumberAreDifferentBranches() {
        assertThat(SECOND.locate(FIRST.with(new Timeline(2, 0xEE, 100)), 101)).isEqualTo(new Timelines.Abandoned(100));
    }

    @Test
    void aJournalFromBeforeARestoreDoesNotKnowItsTimeline() {
        assertThat(FIRST.locate(SECOND, 101)).isEqualTo(new Timelines.Later(100));
        assertThat(Timelines.NONE.locate(FIRST, 7)).isEqualTo(new Timelines.Later(0));
    }

    @Test
    void anotherFirstTimelineIsAnotherExchange() {
        assertThat(SECOND.locate(Timelines.NONE.with(new Timeline(1, 0xFF, 0)), 1))
                .isEqualTo(new Timelines.Foreign());
    }

    @Test
    void theTextIsReadAgainAndAnythingElseIsRefused() {
        assertThat(SECOND.text()).isEqualTo("1:00000000000000a1@0 2:00000000000000b2@100");
        assertThat(Timelines.parse(SECOND.text())).isEqualTo(SECOND);
        assertThat(Timelines.parse("")).isEqualTo(Timelines.NONE);
        assertThatThrownBy(() -> Timelines.parse("1:a1@0")).hasMessageContaining("number:id@fork");
    }
}
