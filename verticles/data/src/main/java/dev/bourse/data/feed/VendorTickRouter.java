package dev.bourse.data.feed;

import dev.bourse.data.feed.TickIntake.Result;
import dev.bourse.data.resume.FeedPosition;
import dev.bourse.data.tick.LiveTick;
import dev.bourse.data.vendor.ForwardedTicks.Tick;
import dev.bourse.data.vendor.Vendor;
import dev.bourse.data.vendor.VendorProgress;
import dev.bourse.data.vendor.VendorRecordHandler;
import dev.bourse.data.vendor.VendorTarget;
import dev.bourse.files.record.RecordVerdict;
import io.vertx.core.Future;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.ObjIntConsumer;

/**
 * Routes ticks of vendors to the owners of their partitions, which are this process or others. Used if the cluster has
 * a log. Runs on the context of the data verticle.
 */
final class VendorTickRouter implements VendorTarget {
    private final FeedContext context;
    private final String feed;
    private final Vendor localVendor;
    private final TickForwarder forwarder;
    private final Consumer<Runnable> whenRoom;

    private final Map<Integer, VendorProgress> own = new HashMap<>();
    private final Map<Integer, ForwardedTickReceiver> receivers = new HashMap<>();
    private final Set<Integer> leaving = new HashSet<>();

    /**
     * @param localVendor numbers the ticks that have no sequence from their vendor
     * @param whenRoom runs a task when there is room again
     * @param onLogged called for each vendor and partition whose forwarded ticks are in the log
     */
    VendorTickRouter(
            FeedContext context,
            String feed,
            Vendor localVendor,
            Consumer<Runnable> whenRoom,
            ObjIntConsumer<Vendor> onLogged) {
        this.context = context;
        this.feed = feed;
        this.localVendor = localVendor;
        this.whenRoom = whenRoom;

        this.forwarder = new TickForwarder(context.node(), context.context(), feed, onLogged);
    }

    @Override
    public boolean offer(Vendor vendor, long sequence, LiveTick tick, Consumer<RecordVerdict> outcome) {
        if (sequence != VendorRecordHandler.UNNUMBERED) {
            return route(vendor, sequence, tick, outcome);
        }
        long own = localVendor.lastSequence() + 1;
        boolean taken = route(localVendor, own, tick, outcome);
        if (taken) {
            localVendor.lastSequence(own);
        }
        return taken;
    }

    private boolean route(Vendor vendor, long sequence, LiveTick tick, Consumer<RecordVerdict> outcome) {
        int partition = context.node().partitions().of(tick.instrument());
        VendorProgress progress = own.get(partition);
        ForwardedTickReceiver receiver = receivers.get(partition);
        if (leaving.contains(partition)) {
            return false;
        }
        boolean taken;
        boolean durable = false;
        if (progress == null || receiver == null || forwarder.isForwarding(vendor, partition)) {
            taken = forwarder.offer(vendor, partition, new Tick(sequence, tick), outcome);
        } else {
            taken = receiver.offer(vendor.name(), new Tick(sequence, tick), outcome) == Result.ACCEPTED;
            durable = sequence <= progress.logged(vendor.name());
        }
        if (taken && !durable) {
            vendor.inFlight(partition, sequence);
        }
        return taken;
    }

    /** This process owns the partition from now on. */
    Future<Void> acquire(int partition, FeedPosition after) {
        VendorProgress progress = new VendorProgress(after);
        own.put(partition, progress);
        ForwardedTickReceiver receiver = new ForwardedTickReceiver(context, feed, partition, progress, whenRoom);
        receivers.put(partition, receiver);
        return receiver.registered();
    }

    /** Accepts no more ticks of the partition, and returns its position. */
    Future<FeedPosition> release(int partition) {
        leaving.add(partition);
        FeedPosition position = position(partition);
        ForwardedTickReceiver receiver = receivers.get(partition);
        return receiver == null
                ? Future.succeededFuture(position)
                : receiver.stop().map(position);
    }

    FeedPosition position(int partition) {
        VendorProgress progress = own.get(partition);
        return progress == null ? FeedPosition.START : progress.position();
    }

    /** All ticks of the partition up to this position are in the log. */
    void logged(int partition, FeedPosition upTo) {
        VendorProgress progress = own.get(partition);
        ForwardedTickReceiver receiver = receivers.get(partition);
        if (progress != null && receiver != null) {
            progress.logged(upTo);
            receiver.logged();
        }
    }

    /** Removes the partition. Ticks that are not in the log by now must be sent again. */
    void close(int partition) {
        leaving.remove(partition);
        own.remove(partition);
        ForwardedTickReceiver receiver = receivers.remove(partition);
        if (receiver != null) {
            receiver.close();
        }
    }

    /** Whether ticks of this vendor are being forwarded to this partition. */
    boolean forwards(Vendor vendor, int partition) {
        return forwarder.isForwarding(vendor, partition);
    }

    /** Removes the waiting ticks of a vendor that will send them again. */
    void forget(Vendor vendor) {
        forwarder.forget(vendor);
    }
}
