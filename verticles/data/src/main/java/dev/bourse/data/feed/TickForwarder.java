package dev.bourse.data.feed;

import dev.bourse.data.vendor.ForwardedTicks;
import dev.bourse.data.vendor.ForwardedTicks.Tick;
import dev.bourse.data.vendor.Vendor;
import dev.bourse.files.record.RecordVerdict;
import dev.bourse.platform.bus.Stage;
import dev.bourse.platform.cluster.Node;
import dev.bourse.platform.flow.Backoff;
import dev.bourse.platform.telemetry.Counter;
import dev.bourse.platform.time.Jitter;
import io.vertx.core.Context;
import io.vertx.core.Promise;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.eventbus.DeliveryOptions;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.function.ObjIntConsumer;

/**
 * Forwards ticks of vendors to the owners of their partitions. For each vendor and partition, one message at a time is
 * sent, and repeated until the owner has its ticks in the log. So the owner gets the ticks of a vendor in their order.
 * Runs on the context of the data verticle.
 */
final class TickForwarder {
    /** Maximum number of ticks of a vendor that wait for one partition. Then the vendor has to wait. */
    private static final int MAX_WAITING = 8_192;

    private static final int MAX_IN_MESSAGE = 4_096;
    private static final long ANSWER_MILLIS = 30_000;
    private static final long FIRST_REPEAT_MILLIS = 1_000;
    private static final Duration FIRST_PAUSE = Duration.ofMillis(20);
    private static final Duration LONGEST_PAUSE = Duration.ofSeconds(1);

    private final Node node;
    private final Context context;
    private final String feed;
    private final Map<String, Channel> channels = new HashMap<>();
    private final Counter forwarded;
    private final Counter retries;
    private final ObjIntConsumer<Vendor> onLogged;

    private record Waiting(Tick tick, Consumer<RecordVerdict> outcome) {}

    private static final class Channel {
        final Vendor vendor;
        final int partition;
        final ArrayDeque<Waiting> waiting = new ArrayDeque<>();
        final Backoff pauses = new Backoff(FIRST_PAUSE, LONGEST_PAUSE, Jitter.random());
        boolean inFlight;

        Channel(Vendor vendor, int partition) {
            this.vendor = vendor;
            this.partition = partition;
        }
    }

    /** @param onLogged called for each vendor and partition whose forwarded ticks are in the log */
    TickForwarder(Node node, Context context, String feed, ObjIntConsumer<Vendor> onLogged) {
        this.node = node;
        this.context = context;
        this.feed = feed;
        this.onLogged = onLogged;
        this.forwarded = node.telemetry()
                .counter("data.forward.ticks", "Ticks forwarded to the owner of their partition", "feed", feed);
        this.retries = node.telemetry()
                .counter("data.forward.retries", "Forwarded tick messages that were resent", "feed", feed);
    }

    /** Event bus address at which the owner of a partition accepts ticks of this feed. */
    static String address(String feed, int partition) {
        return Stage.TICKS.address(partition) + ".forward." + feed;
    }

    /** Whether ticks of this vendor are being forwarded to this partition. */
    boolean isForwarding(Vendor vendor, int partition) {
        return channels.containsKey(key(vendor, partition));
    }

    /** Adds a tick. Returns false if too many are waiting. */
    boolean offer(Vendor vendor, int partition, Tick tick, Consumer<RecordVerdict> outcome) {
        Channel channel = channels.computeIfAbsent(key(vendor, partition), key -> new Channel(vendor, partition));
        if (channel.waiting.size() >= MAX_WAITING) {
            return false;
        }
        channel.waiting.add(new Waiting(tick, outcome));
        if (!channel.inFlight) {
            channel.inFlight = true;
            context.runOnContext(endOfTurn -> next(channel));
        }
        return true;
    }

    /** Removes the waiting ticks of a vendor that will send them again. */
    void forget(Vendor vendor) {
        channels.values().stream()
                .filter(channel -> channel.vendor == vendor)
                .forEach(channel -> channel.waiting.clear());
    }

    private void next(Channel channel) {
        if (channel.waiting.isEmpty()) {
            channel.inFlight = false;
            channels.remove(key(channel.vendor, channel.partition));
            return;
        }
        List<Waiting> ticks = new ArrayList<>();
        while (!channel.waiting.isEmpty() && ticks.size() < MAX_IN_MESSAGE) {
            ticks.add(channel.waiting.remove());
        }
        send(channel, ticks);
    }

    private void send(Channel channel, List<Waiting> sent) {
        ForwardedTicks ticks = new ForwardedTicks(
                channel.vendor.name(), sent.stream().map(Waiting::tick).toList());
        Promise<Buffer> answer = Promise.promise();
        answer.future().onSuccess(reply -> {
            List<RecordVerdict> verdicts = ticks.verdicts(reply.getBytes());
            for (int index = 0; index < sent.size(); index++) {
                sent.get(index).outcome().accept(verdicts.get(index));
            }
            channel.pauses.reset();
            forwarded.add(ticks.ticks().size());
            channel.vendor.logged(channel.partition, ticks.last());
            next(channel);
            onLogged.accept(channel.vendor, channel.partition);
        });
        request(channel, Buffer.buffer(ticks.toBytes()), answer, FIRST_REPEAT_MILLIS);
    }

    /**
     * An owner that has died never answers, so silence is a reason to repeat the message. A slow owner can still answer
     * the earlier one, which matters because a repeated tick is not reported as late.
     */
    private void request(Channel channel, Buffer ticks, Promise<Buffer> answer, long repeatMillis) {
        node.vertx()
                .eventBus()
                .<Buffer>request(
                        address(feed, channel.partition), ticks, new DeliveryOptions().setSendTimeout(ANSWER_MILLIS))
                .onSuccess(reply -> answer.tryComplete(reply.body()))
                .timeout(repeatMillis, TimeUnit.MILLISECONDS)
                .onFailure(absent -> {
                    long next = absent instanceof TimeoutException
                            ? Math.min(2 * repeatMillis, ANSWER_MILLIS)
                            : repeatMillis;
                    node.vertx().setTimer(channel.pauses.nextMillis(), again -> {
                        if (!answer.future().isComplete()) {
                            retries.increment();
                            request(channel, ticks, answer, next);
                        }
                    });
                });
    }

    private static String key(Vendor vendor, int partition) {
        return partition + "/" + vendor.name();
    }
}
