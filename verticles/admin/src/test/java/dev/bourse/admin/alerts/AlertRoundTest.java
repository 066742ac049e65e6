package dev.bourse.admin.alerts;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bourse.admin.alerts.AlertRound.Waiting;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class AlertRoundTest {
    private final List<String> asked = new ArrayList<>();
    private List<Alert> ofEach = List.of(alert("a", 0), alert("b", 0), alert("c", 0));
    private final AlertRound none = new AlertRound(user -> {
        asked.add(user);
        return ofEach;
    });

    @Test
    void aBatchLooksOnlyAtItsOwnUsersHoweverManyThereAre() {
        AlertRound round = none.next(
                IntStream.range(0, 10_000).mapToObj(user -> "u" + user).toList());

        assertThat(round.batch(4)).extracting(Waiting::user).containsExactly("u0", "u0", "u0", "u1");
        assertThat(asked).containsExactly("u0", "u1");
        assertThat(round.batch(30_000)).hasSize(29_996);
        assertThat(round.hasMore()).isFalse();
        assertThat(round.count()).isEqualTo(30_000);
    }

    @Test
    void theSearchGoesOnWhereItEndedEvenAfterARoundWithoutAnswerButNotForAChangedAlert() {
        AlertRound answered = none.next(List.of("ann"));
        answered.batch(3).forEach(waiting -> answered.searched(waiting, 7));
        AlertRound unanswered = answered.next(List.of("ann"));
        unanswered.batch(3);

        ofEach = List.of(alert("a", 0), alert("b", 5));

        assertThat(unanswered.next(List.of("ann", "bob")).batch(9))
                .extracting(Waiting::searchTime)
                .containsExactly(7L, 0L, 0L, 0L);
    }

    private static Alert alert(String id, long startTime) {
        return new Alert(id, "ACME", new Alert.OnSignal("", "", false), startTime, 0);
    }
}
