package dev.bourse.exchange.sequencer;

import dev.bourse.exchange.archive.JournalQueryHandler;
import dev.bourse.exchange.client.AeronContexts;
import dev.bourse.exchange.output.JournalAnswer;
import dev.bourse.exchange.output.JournalAnswer.Part;
import dev.bourse.exchange.output.JournalQuery;
import dev.bourse.exchange.state.Timelines;
import dev.bourse.exchange.wake.Wakeups;
import io.aeron.Aeron;
import io.aeron.ExclusivePublication;
import io.aeron.Publication;
import io.aeron.Subscription;
import io.aeron.exceptions.AeronException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import org.agrona.DirectBuffer;
import org.agrona.IoUtil;
import org.agrona.concurrent.IdleStrategy;
import org.agrona.concurrent.SleepingMillisIdleStrategy;
import org.agrona.concurrent.UnsafeBuffer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/**
 * Answers the {@link JournalQuery}s of readers. Each answer has a thread, which sends as fast as its reader takes the
 * parts. Nothing of this touches the exchange's thread, and no failure here ends the node.
 */
final class JournalService implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(JournalService.class);
    private static final int MAX_ANSWERS = 64;
    /** The maximum number of concurrent answers that read files. */
    private static final int MAX_READING = 8;

    private static final IdleStrategy WITHOUT_ROOM = new SleepingMillisIdleStrategy(1);
    private static final IdleStrategy AFTER_FAILURE = new SleepingMillisIdleStrategy(1_000);
    private static final long CONNECT_NANOS = TimeUnit.SECONDS.toNanos(10);
    /**
     * A reader that consumes nothing for this long must send a new request, so that it does not keep others waiting.
     */
    private static final long STALL_NANOS = TimeUnit.MINUTES.toNanos(1);

    private final NodeOptions options;
    private final Supplier<Optional<Timelines>> timelines;
    private final Path scratch;
    private final Semaphore reading = new Semaphore(MAX_READING);
    private final AtomicLong answers = new AtomicLong();
    private final ExecutorService threads = new ThreadPoolExecutor(
            0,
            MAX_ANSWERS,
            10,
            TimeUnit.SECONDS,
            new SynchronousQueue<>(),
            Thread.ofPlatform().daemon().name("bourse-journal-answer").factory());
    private final Thread listener =
            Thread.ofPlatform().daemon().name("bourse-journal-service").unstarted(this::listen);
    private volatile boolean closed;

    /** @param timelines those of the exchange, empty while the node is not sure of them */
    JournalService(NodeOptions options, Supplier<Optional<Timelines>> timelines) {
        this.options = options;
        this.timelines = timelines;
        scratch = options.directory().resolve("fetched");
    }

    void start() {
        IoUtil.delete(scratch.toFile(), true);
        listener.start();
    }

    @Override
    public void close() {
        closed = true;
        try {
            listener.join(TimeUnit.SECONDS.toMillis(5));
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
    }

    /** The client of the media driver ends after a long pause of the process, and is then replaced. */
    private void listen() {
        while (!closed) {
            try (Aeron aeron = Aeron.connect(AeronContexts.client(
                    options.driverDirectory().toString(),
                    error -> LOG.warn("journal service error: {}", error.toString())))) {
                listen(aeron);
            } catch (AeronException failed) {
                LOG.atLevel(closed ? Level.DEBUG : Level.WARN)
                        .log("restarting the journal service: {}", failed.toString());
                AFTER_FAILURE.idle();
            }
        }
    }

    private void listen(Aeron aeron) {
        Subscription local = aeron.addSubscription("aeron:ipc", JournalQuery.STREAM);
        Subscription remote = aeron.addSubscription(
                "aeron:udp?endpoint=" + options.ports().archive(options.node()), JournalQuery.STREAM);
        IdleStrategy pauses = Wakeups.of(aeron).background();
        while (!closed && !aeron.isClosed()) {
            poll(aeron, local, true);
            poll(aeron, remote, false);
            pauses.idle(0);
        }
        if (closed) {
            // The answers write to memory that ends with the client.
            threads.shutdownNow();
            threads.close();
        }
    }

    private void poll(Aeron aeron, Subscription queries, boolean local) {
        queries.poll(
                (buffer, offset, length, header) -> JournalQuery.decode(buffer, offset, length)
                        .filter(query -> query.endpoint().isEmpty() == local)
                        .ifPresent(query -> submit(aeron, query)),
                MAX_ANSWERS);
    }

    private void submit(Aeron aeron, JournalQuery query) {
        try {
            threads.execute(() -> answer(aeron, query));
        } catch (RejectedExecutionException full) {
            LOG.warn("dropping a reader's request, because {} responses are already in progress", MAX_ANSWERS);
        }
    }

    private void answer(Aeron aeron, JournalQuery query) {
        String term = "term-length=" + (query.kind() == JournalQuery.Kind.TIMELINES ? "256k" : "1m");
        String channel = query.endpoint().isEmpty()
                ? "aeron:ipc?" + term
                : "aeron:udp?" + term + "|endpoint=" + query.endpoint();
        try (ExclusivePublication publication = aeron.addExclusivePublication(channel, query.stream())) {
            Answer answer = new Answer(publication);
            Optional<Timelines> known = timelines.get();
            if (known.isEmpty()) {
                answer.end(Part.BUSY, "it has no leader, or is still replaying its journal");
            } else if (query.kind() == JournalQuery.Kind.TIMELINES) {
                answer.end(Part.END, known.get().text());
            } else if (reading.tryAcquire()) {
                read(query, answer);
            } else {
                answer.end(Part.BUSY, "it is already serving " + MAX_READING + " other readers from its archive");
            }
        } catch (ReaderGone gone) {
            LOG.debug("a reader disconnected before the response was complete", gone);
        } catch (RuntimeException failed) {
            LOG.atLevel(closed ? Level.DEBUG : Level.WARN).log("cannot respond to reader query {}", query, failed);
        }
    }

    private void read(JournalQuery query, Answer answer) {
        NodeOptions.JournalOptions journal = options.journal();
        try (JournalQueryHandler past = new JournalQueryHandler(
                options.directory(),
                journal.archive(),
                journal.archiveFetch(),
                scratch.resolve(String.valueOf(answers.incrementAndGet())))) {
            past.answer(query.kind(), query.output(), answer);
            answer.end(Part.END, "");
        } catch (IOException lacking) {
            answer.end(Part.LACKING, String.valueOf(lacking.getMessage()));
        } catch (UncheckedIOException passing) {
            answer.end(Part.BUSY, String.valueOf(passing.getMessage()));
        } finally {
            reading.release();
        }
    }

    /** The stream to one reader. */
    private final class Answer implements JournalQueryHandler.Receiver {
        private final ExclusivePublication publication;
        private final UnsafeBuffer kind = new UnsafeBuffer(new byte[1]);
        private boolean connected;

        Answer(ExclusivePublication publication) {
            this.publication = publication;
        }

        void end(Part part, String text) {
            byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
            int length =
                    Math.min(bytes.length, Math.min(JournalAnswer.MAX_CONTENT, publication.maxMessageLength() - 1));
            send(part, new UnsafeBuffer(bytes), 0, length);
        }

        @Override
        public void send(Part part, DirectBuffer content, int offset, int length) {
            kind.putByte(0, (byte) part.ordinal());
            long deadline = System.nanoTime() + (connected ? STALL_NANOS : CONNECT_NANOS);
            long result = publication.offer(kind, 0, 1, content, offset, length);
            while (result < 0 || closed) {
                boolean left = result == Publication.CLOSED || (result == Publication.NOT_CONNECTED && connected);
                if (left || closed || System.nanoTime() - deadline > 0) {
                    throw new ReaderGone();
                }
                Wakeups.of(options.driverDirectory().toString()).pollForAWhile();
                WITHOUT_ROOM.idle();
                result = publication.offer(kind, 0, 1, content, offset, length);
            }
            connected = true;
        }
    }

    private static final class ReaderGone extends RuntimeException {
        private static final long serialVersionUID = 1L;
    }
}
