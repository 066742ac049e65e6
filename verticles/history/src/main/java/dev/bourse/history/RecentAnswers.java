package dev.bourse.history;

import dev.bourse.shared.time.Clock;
import io.vertx.core.Future;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Supplier;

/** Uses the answer to a question again for some seconds, because programs often repeat it. Used on one context. */
final class RecentAnswers<Q, A> {
    private static final int MAX_ANSWERS = 1_000;
    private static final long VALID_MILLIS = 10_000;

    /** Questions without an answer yet. Public calls cause them, so more are refused. */
    private static final int MAX_OPEN = 8;

    private final Clock clock;
    private final Map<Q, Answer<A>> answers = new LinkedHashMap<>() {
        private static final long serialVersionUID = 1L;

        @Override
        protected boolean removeEldestEntry(Map.Entry<Q, Answer<A>> eldest) {
            return size() > MAX_ANSWERS;
        }
    };

    private int open;

    private record Answer<A>(long millis, Future<A> value) {}

    RecentAnswers(Clock clock) {
        this.clock = clock;
    }

    /** The answer to a question. It is asked if there is no recent answer, or if the last one failed. */
    Future<A> get(Q question, Supplier<Future<A>> ask) {
        Answer<A> known = answers.get(question);
        long now = clock.millis();
        if (known == null || known.value().failed() || Math.abs(now - known.millis()) > VALID_MILLIS) {
            if (open == MAX_OPEN) {
                return Future.failedFuture("the history answers " + MAX_OPEN + " such requests already");
            }
            open++;
            answers.remove(question);
            known = new Answer<>(now, ask.get().onComplete(answered -> open--));
            answers.put(question, known);
        }
        return known.value();
    }
}
