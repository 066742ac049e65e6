package dev.bourse.history;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class RecentAnswersTest {
    @Test
    void theOldestAnswersAreForgottenWhenAllHaveTooManyRows() {
        RecentAnswers<String, Integer> answers = new RecentAnswers<>(() -> 0, rows -> rows);
        List<String> asked = new ArrayList<>();

        for (String query : List.of("a", "b", "a", "c", "b", "c", "a")) {
            answers.get(query, () -> {
                asked.add(query);
                return Future.succeededFuture(RecentAnswers.MAX_ROWS / 2);
            });
        }

        assertThat(asked).containsExactly("a", "b", "c", "a");
    }
}
