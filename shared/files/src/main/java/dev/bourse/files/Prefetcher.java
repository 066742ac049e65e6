package dev.bourse.files;

import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Produces the parts of a file on a second thread, a few parts ahead of the one thread that takes them. */
final class Prefetcher<T> implements AutoCloseable {
    private static final int PARTS = 8;

    private final ExecutorService thread;
    private final boolean ownsThread;
    private final ArrayDeque<Future<T>> ahead = new ArrayDeque<>();
    private final ArrayDeque<T> free = new ArrayDeque<>();
    private final Source<T> source;
    private final Supplier<T> newPart;
    private @Nullable T taken;

    /** Refills a part with the next data. It is also called a few times after the end of the file. */
    @FunctionalInterface
    interface Source<T> {
        void fill(T part) throws IOException;
    }

    /** Starts a thread of its own. */
    Prefetcher(Supplier<T> newPart, Source<T> source) {
        this(newPart, source, null);
    }

    /** @param shared a single thread that also does other work, or null */
    Prefetcher(Supplier<T> newPart, Source<T> source, @Nullable ExecutorService shared) {
        this.newPart = newPart;
        this.source = source;
        this.ownsThread = shared == null;
        this.thread = shared != null
                ? shared
                : Executors.newSingleThreadExecutor(
                        Thread.ofPlatform().daemon().name("read-ahead").factory());
    }

    /** Returns the next part. The previous one is filled again. */
    T next() throws IOException {
        if (taken != null) {
            free.add(taken);
        }
        // Waking the thread costs as much as reading hundreds of rows, so it gets several parts at once.
        if (ahead.size() <= PARTS / 2) {
            order();
        }
        try {
            taken = ahead.remove().get();
            return taken;
        } catch (ExecutionException failed) {
            throw new IOException(
                    Objects.requireNonNullElse(failed.getCause(), failed).getMessage(), failed);
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw new IOException("reading was interrupted", interrupted);
        }
    }

    private void order() {
        while (ahead.size() < PARTS) {
            T part = free.isEmpty() ? newPart.get() : free.remove();
            ahead.add(thread.submit(() -> {
                source.fill(part);
                return part;
            }));
        }
    }

    /** Waits until the source is no longer in use. */
    @Override
    public void close() {
        ahead.forEach(part -> part.cancel(false));
        if (ownsThread) {
            thread.close();
        } else {
            CompletableFuture.runAsync(() -> {}, thread).join();
        }
    }
}
