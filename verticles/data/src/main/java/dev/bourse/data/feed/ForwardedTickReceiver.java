package dev.bourse.data.feed;

import dev.bourse.data.feed.TickIntake.Result;
import dev.bourse.data.vendor.ForwardedTicks;
import dev.bourse.data.vendor.ForwardedTicks.Tick;
import dev.bourse.data.vendor.VendorProgress;
import dev.bourse.files.record.RecordVerdict;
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
    private final TickIntake intake;
    private final MessageConsumer<Buffer> consumer;
    private final List<Job> unanswered = new ArrayList<>();
    private boolean closed;

    private static final class Job {
        final ForwardedTicks ticks;

        /** The request and its retries, which all get the same verdicts. */
        final List<Message<Buffer>> messages = new ArrayList<>();

        final List<RecordVerdict> verdicts = new ArrayList<>();

        Job(ForwardedTicks ticks, Message<Buffer> message) {
            this.ticks = ticks;
            messages.add(message);
        }

        boolean isProcessed() {
            return verdicts.size() == ticks.ticks().size();
        }
    }

    /** @param whenRoom runs a task when there is room again */
    ForwardedTickReceiver(
            FeedContext context, String feed, int partition, VendorProgress progress, Consumer<Runnable> whenRoom) {
        this.progress = progress;
        this.whenRoom = whenRoom;
        this.intake = context.intake();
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
        for (Job earlier : unanswered) {
            if (earlier.ticks.equals(ticks)) {
                earlier.messages.add(message);
                return;
            }
        }
        Job job = new Job(ticks, message);
        unanswered.add(job);
        proceed(job);
    }

    /** Offers a tick to the partition, unless it has the vendor's sequence already. Bars are always compared. */
    Result offer(String vendor, Tick tick, Consumer<RecordVerdict> outcome) {
        if (tick.sequence() <= progress.accepted(vendor) && !tick.tick().isBar()) {
            outcome.accept(RecordVerdict.REPEATED);
            return Result.ACCEPTED;
        }
        return intake.admit(tick.tick(), verdict -> {
            if (verdict.kind() == RecordVerdict.Kind.ACCEPTED) {
                progress.accept(vendor, tick.sequence());
            } else {
                progress.skip(vendor, tick.sequence());
            }
            outcome.accept(verdict);
        });
    }

    private void proceed(Job job) {
        Result result = closed ? Result.NOT_OWNED : Result.ACCEPTED;
        while (result == Result.ACCEPTED && !job.isProcessed()) {
            result = offer(job.ticks.vendor(), job.ticks.ticks().get(job.verdicts.size()), job.verdicts::add);
        }
        switch (result) {
            case ACCEPTED -> logged();
            case FULL -> whenRoom.accept(() -> proceed(job));
            case NOT_OWNED -> {
                unanswered.remove(job);
                rejectForNow(job);
            }
        }
    }

    private boolean answered(Job job) {
        boolean safe = job.isProcessed() && progress.logged(job.ticks.vendor()) >= job.ticks.last();
        if (safe) {
            job.messages.forEach(message -> message.reply(Buffer.buffer(ForwardedTicks.reply(job.verdicts))));
        }
        return safe;
    }

    private void rejectForNow(Job job) {
        job.messages.forEach(message -> message.fail(UNAVAILABLE, "the partition is moving to another process"));
        job.messages.clear();
    }
}
