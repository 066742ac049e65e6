package dev.bourse.cli.analyse;

import java.io.UncheckedIOException;
import java.util.ArrayDeque;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Hands batches to a second thread, which empties them in their order. The one thread that fills them waits if it is
 * too far ahead. After a failure no further batch is emptied, and a later call throws that failure.
 */
final class BatchRelay<T> implements AutoCloseable {
    private static final int MAX_IN_FLIGHT = 4;

    private final ExecutorService thread;
    private final Supplier<T> newBatch;
    private final Consumer<T> drain;
    private final ArrayDeque<CompletableFuture<T>> inFlight = new ArrayDeque<>();
    private CompletableFuture<?> last = CompletableFuture.allOf();

    /** @param name of the thread */
    BatchRelay(String name, Supplier<T> newBatch, Consumer<T> drain) {
        this.thread = Executors.newSingleThreadExecutor(
                Thread.ofPlatform().daemon().name(name).factory());
        this.newBatch = newBatch;
        this.drain = drain;
    }

    /** The second thread, for other work between the batches. */
    ExecutorService thread() {
        return thread;
    }

    /** Takes a full batch, and returns an empty one. */
    T exchange(T full) {
        submit(full);
        return inFlight.size() > MAX_IN_FLIGHT || inFlight.element().isDone()
                ? await(inFlight.remove())
                : newBatch.get();
    }

    /** Takes the last batch, and waits until all are empty. */
    void finish(T batch) {
        submit(batch);
        await(last);
    }

    private void submit(T batch) {
        inFlight.add(last.thenApplyAsync(
                previous -> {
                    drain.accept(batch);
                    return batch;
                },
                thread));
        last = inFlight.getLast();
    }

    private static <R> R await(CompletableFuture<R> result) {
        try {
            return result.join();
        } catch (CompletionException failed) {
            // A new exception each time, since one cannot suppress itself when a resource is closed.
            Throwable cause = Objects.requireNonNullElse(failed.getCause(), failed);
            throw cause instanceof UncheckedIOException io
                    ? new UncheckedIOException(io.getMessage(), io.getCause())
                    : new IllegalStateException(cause.getMessage(), cause);
        }
    }

    /** Waits until the second thread has stopped. Without {@link #finish}, some batches may not be processed. */
    @Override
    public void close() {
        thread.close();
    }
}
