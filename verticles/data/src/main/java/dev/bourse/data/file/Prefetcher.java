package dev.bourse.data.file;

import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;

/** Produces the parts of a file on a second thread, a few parts ahead of the one thread that takes them. */
final class Prefetcher<T> implements AutoCloseable {
    private static final int PARTS = 4;

    private final ExecutorService thread = Executors.newSingleThreadExecutor(
            Thread.ofPlatform().daemon().name("read-ahead").factory());
    private final ArrayDeque<Future<T>> ahead = new ArrayDeque<>();
    private final Callable<T> source;

    /** @param source returns the next part, and is also called a few times after the last one */
    Prefetcher(Callable<T> source) {
        this.source = source;
    }

    T next() throws IOException {
        while (ahead.size() < PARTS) {
            ahead.add(thread.submit(source));
        }
        try {
            return ahead.remove().get();
        } catch (ExecutionException failed) {
            throw new IOException(
                    Objects.requireNonNullElse(failed.getCause(), failed).getMessage(), failed);
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw new IOException("reading was interrupted", interrupted);
        }
    }

    /** Waits until the source is no longer in use. */
    @Override
    public void close() {
        ahead.forEach(part -> part.cancel(false));
        thread.close();
    }
}
