package dev.bourse.fix.store;

import dev.bourse.exchange.message.SessionCommands;
import dev.bourse.exchange.output.FollowedOutputs;
import dev.bourse.exchange.output.NumberedOutputConsumer;
import dev.bourse.exchange.output.OutputsPurgedException;
import dev.bourse.exchange.protocol.Flag;
import dev.bourse.exchange.protocol.MessageHeaderDecoder;
import dev.bourse.exchange.protocol.SessionChangedDecoder;
import dev.bourse.exchange.protocol.SessionDataDecoder;
import dev.bourse.exchange.protocol.SessionResult;
import dev.bourse.exchange.session.Messages;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.io.ByteArrayOutputStream;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.Function;
import java.util.function.IntPredicate;
import java.util.stream.Stream;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.Agent;

/**
 * Reads old messages of sessions from the outputs of the exchange. Few scans run at a time, and one for each user. Runs
 * on the gateway's context, apart from the polling.
 */
final class MessageScans {
    private static final int MAX_SCANS = 4;
    private static final Duration MAX_PAUSE = Duration.ofMillis(1);
    /** A scan fails if its client takes longer than this for one page, or for all pages while another user waits. */
    private static final long PAGE_MILLIS = 10_000;

    private final Context context;
    private final FollowedOutputs.Source source;
    private final List<Scan> waiting = new ArrayList<>();
    private final List<Scan> running = new ArrayList<>();

    /**
     * The messages from MsgSeqNum {@code from} up to, but not including, {@code next}. They are all published by the
     * output {@code until}.
     */
    record Wanted(
            String user,
            int session,
            long resetEntry,
            int from,
            int next,
            long until,
            Function<List<String>, Future<Void>> pages) {}

    MessageScans(Context context, FollowedOutputs.Source source) {
        this.context = context;
        this.source = source;
    }

    /** Completes with false if some of the outputs are deleted. */
    Future<Boolean> read(Wanted wanted, List<SentMessages.Mark> marks) {
        if (marks.isEmpty()) {
            return Future.succeededFuture(true);
        }
        Scan scan = new Scan(wanted, marks);
        waiting.add(scan);
        startNext();
        return scan.done.future();
    }

    /** Fails the scans of some sessions, and completes when they no longer use the exchange. */
    Future<?> cancel(IntPredicate sessions) {
        List<Scan> scans = Stream.concat(waiting.stream(), running.stream())
                .filter(scan -> sessions.test(scan.wanted.session()))
                .toList();
        waiting.removeAll(scans);
        scans.forEach(scan -> scan.done.tryFail("the session has ended"));
        return Future.all(scans.stream()
                .filter(running::contains)
                .map(scan -> scan.closed.future())
                .toList());
    }

    private void startNext() {
        for (Scan scan : List.copyOf(waiting)) {
            if (running.size() < MAX_SCANS && running.stream().noneMatch(scan::hasUserOf)) {
                waiting.remove(scan);
                running.add(scan);
                Runnable stop = source.runtime().repeat(scan, MAX_PAUSE, scan::fail);
                scan.done
                        .future()
                        .onComplete(ended -> source.runtime().runOnce("fix-resend-close", () -> {
                            stop.run();
                            context.runOnContext(stopped -> {
                                running.remove(scan);
                                // Move this user's other scans to the back of the queue.
                                waiting.sort(Comparator.comparing(scan::hasUserOf));
                                scan.closed.complete();
                                startNext();
                            });
                        }));
            }
        }
    }

    private final class Scan implements Agent, NumberedOutputConsumer {
        private final Wanted wanted;
        private final ArrayDeque<SentMessages.Mark> marks;
        private final Promise<Boolean> done = Promise.promise();
        private final Promise<Void> closed = Promise.promise();
        private final MessageHeaderDecoder header = new MessageHeaderDecoder();
        private final SessionDataDecoder data = new SessionDataDecoder();
        private final SessionChangedDecoder changed = new SessionChangedDecoder();
        private final ByteArrayOutputStream entry = new ByteArrayOutputStream();
        private final List<String> page = new ArrayList<>();
        private FollowedOutputs outputs;
        private long waitedNanos;
        private int from;
        private boolean complete = true;
        private boolean ended;
        private volatile boolean paused;

        Scan(Wanted wanted, List<SentMessages.Mark> marks) {
            this.wanted = wanted;
            this.marks = new ArrayDeque<>(marks);
            from = wanted.from();
            outputs = source.complete(this.marks.remove().output() + 1);
        }

        @Override
        public int doWork() {
            if (paused) {
                return 0;
            }
            int read = 0;
            try {
                read = outputs.poll(this);
            } catch (OutputsPurgedException gone) {
                skipToNextMark();
            } catch (RuntimeException unreadable) {
                fail(unreadable);
                return 0;
            }
            if (ended || !page.isEmpty()) {
                paused = true;
                context.runOnContext(later -> deliver());
            }
            return read;
        }

        private void skipToNextMark() {
            complete = false;
            entry.reset();
            outputs.close();
            if (marks.isEmpty()) {
                ended = true;
            } else {
                outputs = source.complete(marks.remove().output() + 1);
            }
        }

        /** A scan can begin in the middle of an entry, and a process can die there. Only whole entries count. */
        @Override
        public void onOutput(long number, DirectBuffer buffer, int offset, int length) {
            int template = Messages.templateId(buffer, offset);
            if (template == SessionDataDecoder.TEMPLATE_ID
                    && data.wrapAndApplyHeader(buffer, offset, header).sessionId() == wanted.session()) {
                if (data.published() == Flag.YES && (data.first() == Flag.YES || entry.size() > 0)) {
                    entry.writeBytes(SessionCommands.bytesOf(data));
                }
            } else if (template == SessionChangedDecoder.TEMPLATE_ID
                    && changed.wrapAndApplyHeader(buffer, offset, header).sessionId() == wanted.session()) {
                if (changed.result() == SessionResult.STORED && entry.size() > 0) {
                    take(SentMessages.Batch.of(entry.toByteArray()));
                    entry.reset();
                } else if (changed.result() == SessionResult.CLAIMED) {
                    entry.reset();
                }
            }
            ended |= number >= wanted.until() || from >= wanted.next();
        }

        private void take(SentMessages.Batch batch) {
            if (batch.resetEntry() == wanted.resetEntry()) {
                page.addAll(batch.between(from, wanted.next()));
                from = Math.max(from, batch.next());
            }
        }

        boolean hasUserOf(Scan other) {
            return wanted.user().equals(other.wanted.user());
        }

        private void deliver() {
            if (waitedNanos / 1_000_000 > PAGE_MILLIS
                    && waiting.stream().anyMatch(other -> running.stream().noneMatch(other::hasUserOf))) {
                done.tryFail("the client is reading too slowly");
            }
            if (done.future().isComplete()) {
                return;
            }
            long began = source.runtime().nanoTime();
            long timer =
                    context.owner().setTimer(PAGE_MILLIS, late -> done.tryFail("the client is reading too slowly"));
            wanted.pages()
                    .apply(List.copyOf(page))
                    .onComplete(taken -> context.owner().cancelTimer(timer))
                    .onFailure(done::tryFail)
                    .onSuccess(taken -> {
                        waitedNanos += source.runtime().nanoTime() - began;
                        page.clear();
                        if (ended) {
                            done.tryComplete(complete);
                        } else {
                            paused = false;
                        }
                    });
        }

        private void fail(Throwable cause) {
            paused = true;
            context.runOnContext(later -> done.tryFail(cause));
        }

        @Override
        public void onClose() {
            outputs.close();
        }

        @Override
        public String roleName() {
            return "fix-resend";
        }
    }
}
