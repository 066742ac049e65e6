package dev.bourse.history;

import dev.bourse.platform.time.Clock;
import io.vertx.core.Future;
import java.util.LinkedHashMap;
import java.util.SequencedMap;
import java.util.function.Supplier;
import java.util.function.ToIntFunction;

/** Caches the answer to a query for some seconds, because programs often repeat it. Used on one context. */
public final class RecentAnswers<Q, A> {
    /** Rows of all answers together. A candle takes about a kilobyte, and anybody can ask for thousands. */
    static final int MAX_ROWS = 50_000;

    private static final int MAX_ANSWERS = 1_000;
    private static final long VALID_MILLIS = 10_000;

    /** The maximum number of unanswered queries. Public calls can cause them, so further ones are refused. */
    private static final int MAX_OPEN = 8;

    private final Clock clock;
    private final ToIntFunction<A> rows;
    private final SequencedMap<Q, Answer<A>> answers = new LinkedHashMap<>();

    private int open;

    /** @param rows 0 until the value has arrived */
    private record Answer<A>(long millis, Future<A> value, int rows) {}

    /** @param rows counts the rows of an answer */
    public RecentAnswers(Clock clock, ToIntFunction<A> rows) {
        this.clock = clock;
        this.rows = rows;
    }

    /** The cached answer to a query. The query runs if there is no recent answer, or if the last one failed. */
    public Future<A> get(Q query, Supplier<Future<A>> ask) {
        Answer<A> known = answers.get(query);
        long now = clock.monotonicMillis();
        if (known == null || known.value().failed() || Math.abs(now - known.millis()) > VALID_MILLIS) {
            if (open == MAX_OPEN) {
                return Future.failedFuture(
                        "the history service is already handling " + MAX_OPEN + " requests of this type");
            }
            open++;
            answers.remove(query);
            Answer<A> asked = new Answer<>(now, ask.get(), 0);
            answers.put(query, asked);
            return asked.value()
                    .onSuccess(value ->
                            answers.replace(query, asked, new Answer<>(now, asked.value(), rows.applyAsInt(value))))
                    .onComplete(answered -> {
                        open--;
                        forgetOldest();
                    });
        }
        return known.value();
    }

    /** Forgets all answers, because their data has changed. */
    void clear() {
        answers.clear();
    }

    private void forgetOldest() {
        int kept = answers.values().stream().mapToInt(Answer::rows).sum();
        while (kept > MAX_ROWS || answers.size() > MAX_ANSWERS) {
            kept -= answers.sequencedValues().removeFirst().rows();
        }
    }
}
