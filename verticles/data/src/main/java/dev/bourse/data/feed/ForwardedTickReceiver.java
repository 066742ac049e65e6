package dev.bourse.data.feed;

import dev.bourse.data.feed.TickIntake.Result;
import dev.bourse.data.vendor.ForwardedTicks;
import dev.bourse.data.vendor.ForwardedTicks.Tick;
import dev.bourse.data.vendor.VendorProgress;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.eventbus.Message;
import io.vertx.core.eventbus.MessageConsumer;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/**
 * Accepts ticks of one owned partition that vendors sent to other processes. Replies to a message when its ticks are in
 * the log. Runs on the context of the data verticle.
 */
final class ForwardedTickReceiver {
    private static final int BAD_REQUEST = 400;
    private static final int UNAVAILABLE = 503;

    private final VendorProgress progress;
    private final Consumer<Runnable> whenRoom;
    private final LiveIntake intake;
    private final MessageConsumer<Buffer> consumer;
    private final List<Job> unanswered = new ArrayList<>();
    private boolean closed;

    private static final class Job {
        final ForwardedTicks ticks;
        final Message<Buffer> message;

        /** The answer: the indexes of the ticks that are too late for their bars. */
        final Buffer late = Buffer.buffer();

        int processed;

        Job(ForwardedTicks ticks, Message<Buffer> message) {
            this.ticks = ticks;
            this.message = message;
        }
    }

    /** @param whenRoom runs a task when there is room again */
    ForwardedTickReceiver(
            FeedContext context,
            String feed,
            int partition,
            VendorProgress progress,
            Consumer<Runnable> whenRoom,
            LiveIntake intake) {
        this.progress = progress;
        this.whenRoom = whenRoom;
        this.intake = intake;
        this.consumer =
                context.node().vertx().eventBus().consumer(TickForwarder.address(feed, partition), this::received);
    }

    /** Completes when other processes can reach it. */
    Future<Void> registered() {
        return consumer.completion();
    }

    /** Replies to the messages whose ticks are in the log by now. */
    void logged() {
        unanswered.removeIf(this::answered);
    }

    /** Accepts no more messages. Earlier ones can be answered until {@link #close}. */
    Future<Void> stop() {
        return consumer.unregister();
    }

    /** Rejects the unanswered messages, so that they are repeated to the next owner. */
    void close() {
        closed = true;
        unanswered.forEach(this::rejectForNow);
        unanswered.clear();
    }

    private void received(Message<Buffer> message) {
        ForwardedTicks ticks;
        try {
            ticks = ForwardedTicks.of(message.body().getBytes());
        } catch (IllegalArgumentException unreadable) {
            message.fail(BAD_REQUEST, String.valueOf(unreadable.getMessage()));
            return;
        }
        proceed(new Job(ticks, message));
    }

    private void proceed(Job job) {
        if (closed) {
            rejectForNow(job);
            return;
        }
        String vendor = job.ticks.vendor();
        while (job.processed < job.ticks.ticks().size()) {
            Tick tick = job.ticks.ticks().get(job.processed);
            if (tick.sequence() > progress.accepted(vendor)) {
                Result result = intake.offer(tick.tick(), () -> job.late.appendInt(job.processed));
                if (result == Result.FULL) {
                    whenRoom.accept(() -> proceed(job));
                    return;
                }
                if (result == Result.NOT_OWNED) {
                    rejectForNow(job);
                    return;
                }
                progress.accept(vendor, tick.sequence());
            }
            job.processed++;
        }
        if (!answered(job)) {
            unanswered.add(job);
        }
    }

    private boolean answered(Job job) {
        boolean safe = progress.logged(job.ticks.vendor()) >= job.ticks.last();
        if (safe) {
            job.message.reply(job.late);
        }
        return safe;
    }

    private void rejectForNow(Job job) {
        job.message.fail(UNAVAILABLE, "the partition is moving to another process");
    }
}
