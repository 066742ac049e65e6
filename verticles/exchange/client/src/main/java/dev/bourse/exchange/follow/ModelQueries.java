package dev.bourse.exchange.follow;

import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import org.agrona.concurrent.ManyToOneConcurrentArrayQueue;

/** The queries that wait for a model. Any thread offers them, and the model's thread answers. */
final class ModelQueries<M> {
    /** Maximum time for queries between two polls for outputs, unless a single query takes longer. */
    private static final long QUERY_NANOS = TimeUnit.MILLISECONDS.toNanos(1);

    private final ManyToOneConcurrentArrayQueue<Consumer<M>> queries;

    ModelQueries(int capacity) {
        queries = new ManyToOneConcurrentArrayQueue<>(capacity);
    }

    /** Returns false if too many queries wait. */
    <T> boolean offer(Function<M, T> query, Consumer<T> answer, Consumer<RuntimeException> failed) {
        return queries.offer(queried -> {
            T found;
            try {
                found = query.apply(queried);
            } catch (RuntimeException fault) {
                failed.accept(fault);
                return;
            }
            answer.accept(found);
        });
    }

    /** Returns the number of answered queries. */
    int answer(M model) {
        int answered = 0;
        long end = System.nanoTime() + QUERY_NANOS;
        Consumer<M> query = queries.poll();
        while (query != null) {
            query.accept(model);
            answered++;
            query = System.nanoTime() < end ? queries.poll() : null;
        }
        return answered;
    }
}
