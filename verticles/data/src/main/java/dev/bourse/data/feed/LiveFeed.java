package dev.bourse.data.feed;

import dev.bourse.data.feed.TickIntake.Result;
import dev.bourse.data.resume.FeedPosition;
import dev.bourse.data.vendor.Vendor;
import dev.bourse.data.vendor.VendorFields;
import dev.bourse.data.vendor.VendorProgress;
import dev.bourse.data.vendor.VendorRecordHandler;
import dev.bourse.data.vendor.VendorTarget;
import dev.bourse.data.vendor.Vendors;
import dev.bourse.files.record.FeedReport;
import dev.bourse.files.record.RecordCounters;
import dev.bourse.files.record.RejectionListener;
import dev.bourse.market.calendar.TradingCalendar;
import dev.bourse.platform.config.CalendarOptions;
import dev.bourse.platform.config.LatenessOptions;
import dev.bourse.platform.config.Settings;
import dev.bourse.platform.flow.Backoff;
import dev.bourse.platform.time.Jitter;
import io.vertx.core.Future;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Common part of the feeds of live vendors: sequences, watermark, routing of ticks to the owners of their partitions,
 * and acknowledgements. The position of a partition has the last sequence of each vendor. Runs on the context of the
 * data verticle.
 */
abstract class LiveFeed implements Feed {
    private static final Logger LOG = LoggerFactory.getLogger(LiveFeed.class);

    private static final int MAX_VENDORS = 1_000;

    private final Backoff storePauses = new Backoff(Duration.ofMillis(200), Duration.ofSeconds(1), Jitter.random());
    private final Vendors vendors = new Vendors(MAX_VENDORS);
    private final Set<Runnable> waiting = new HashSet<>();
    private final Set<Vendor> storing = new HashSet<>();
    private RecordCounters counters = new RecordCounters(RejectionListener.NONE);
    private Vendor localVendor = new Vendor(VendorProgress.LOCAL_PREFIX, false);
    private @Nullable FeedContext context;
    private @Nullable VendorFields fields;
    private @Nullable VendorWatermark watermark;
    private Optional<SilenceMetrics> silence = Optional.empty();
    private TradingCalendar calendar = TradingCalendar.of(TradingCalendar.CONTINUOUS);
    private Duration lateness = Duration.ZERO;
    /** Null without a log, since a process that is alone owns all partitions. */
    private @Nullable VendorTickRouter router;

    private @Nullable VendorSequenceStore sequenceStore;

    @Override
    public void configure(Settings settings) {
        calendar = CalendarOptions.from(settings).calendar();
        lateness = LatenessOptions.from(settings).lateness();
    }

    @Override
    public final boolean isForVendors() {
        return true;
    }

    /**
     * Prepares the feed for records.
     *
     * @param expected the vendors whose silence raises an alert
     * @param pollInterval zero unless the feed polls
     */
    final VendorRecordHandler open(FeedContext feedContext, Set<String> expected, Duration pollInterval) {
        SilenceMetrics activeSilence = new SilenceMetrics(feedContext.node(), name(), expected, calendar);
        silence = Optional.of(activeSilence);
        context = feedContext;
        counters = new RecordCounters(feedContext.rejections());
        VendorWatermark activeWatermark = new VendorWatermark(feedContext, lateness, this::allVendors);
        watermark = activeWatermark;
        VendorFields reading = NetworkFeeds.fields(feedContext.instruments(), calendar);
        fields = reading;
        if (!feedContext.node().logs().ticks().keeps()) {
            return new VendorRecordHandler(
                    reading,
                    counters,
                    activeWatermark.following(
                            activeSilence.following(directTarget(feedContext.intake()), pollInterval)));
        }
        vendors.shareProgress();
        localVendor = new Vendor(
                VendorProgress.localName(
                        feedContext.node().name(), feedContext.node().clock().millis()),
                false);
        sequenceStore = new VendorSequenceStore(feedContext.node(), name());
        VendorTickRouter activeRouter = new VendorTickRouter(
                feedContext, name(), localVendor, this::whenRoom, (vendor, partition) -> forwarded(vendor));
        router = activeRouter;
        return new VendorRecordHandler(
                reading, counters, activeWatermark.following(activeSilence.following(activeRouter, pollInterval)));
    }

    /** Ticks wait if their partition is not acquired yet, since this takes only a moment. */
    private static VendorTarget directTarget(TickIntake intake) {
        return (vendor, sequence, tick, outcome) -> intake.admit(tick, outcome) == Result.ACCEPTED;
    }

    /** Updates the time limit for ticks and the known symbols. Call before the records of each turn. */
    final void refresh() {
        VendorFields reading = fields;
        if (reading != null) {
            reading.refresh(context().node().clock().millis());
        }
    }

    final Vendors vendors() {
        return vendors;
    }

    /** Numbers the ticks that have no sequence from their vendor. */
    final Vendor localVendor() {
        return localVendor;
    }

    final FeedContext context() {
        FeedContext active = context;
        if (active == null) {
            throw new IllegalStateException("feed " + name() + " is not started");
        }
        return active;
    }

    /**
     * Loads the last durable sequence of a vendor, which other processes may have stored.
     *
     * @param anew whether to drop the ticks in flight, since the vendor sends them again
     */
    final Future<Void> loadProgress(Vendor vendor, boolean anew) {
        VendorSequenceStore store = sequenceStore;
        if (store == null) {
            return Future.succeededFuture();
        }
        return store.find(vendor.name())
                .compose(durable -> store.findLatestTime(vendor.name()).map(time -> {
                    vendor.reached(time);
                    if (anew) {
                        vendor.rewind();
                        forget(vendor);
                    }
                    vendor.resume(durable);
                    return null;
                }));
    }

    /** Stores the durable sequence of a vendor in the cluster, then acknowledges it. */
    final void storeProgress(Vendor vendor) {
        VendorSequenceStore store = sequenceStore;
        if (store == null || !vendor.needsStoring() || !storing.add(vendor)) {
            return;
        }
        long durable = vendor.durable();
        store.raise(vendor.name(), durable, vendor.latestTime()).onComplete(raised -> {
            storing.remove(vendor);
            if (raised.succeeded()) {
                storePauses.reset();
                vendor.stored(durable);
                acknowledge(vendor);
                storeProgress(vendor);
            } else {
                LOG.warn("vendor {}: cannot store the last sequence number, retrying", vendor.name(), raised.cause());
                context().node().vertx().setTimer(storePauses.nextMillis(), again -> storeProgress(vendor));
            }
        });
    }

    /** Acknowledges the records of a vendor that became durable. */
    abstract void acknowledge(Vendor vendor);

    /** Makes the vendor send the records after its last sequence again. */
    abstract void requestAgain(Vendor vendor);

    /** Runs a task once when there is room again. */
    final void whenRoom(Runnable next) {
        waiting.add(next);
    }

    final void forget(Runnable next) {
        waiting.remove(next);
    }

    @Override
    public Future<Void> acquire(int partition, Optional<FeedPosition> after) {
        VendorWatermark activeWatermark = watermark;
        if (activeWatermark != null) {
            activeWatermark.acquire(partition);
        }
        VendorTickRouter activeRouter = router;
        Future<Void> ready = activeRouter == null
                ? Future.succeededFuture()
                : activeRouter.acquire(partition, after.orElse(FeedPosition.START));
        return ready.onSuccess(open -> resume());
    }

    @Override
    public Future<FeedPosition> release(int partition) {
        VendorWatermark activeWatermark = watermark;
        if (activeWatermark != null) {
            activeWatermark.release(partition);
        }
        VendorTickRouter activeRouter = router;
        return activeRouter == null ? Future.succeededFuture(FeedPosition.START) : activeRouter.release(partition);
    }

    @Override
    public final FeedPosition position(int partition) {
        VendorTickRouter activeRouter = router;
        return activeRouter == null ? FeedPosition.START : activeRouter.position(partition);
    }

    @Override
    public final void logged(int partition, FeedPosition upTo) {
        VendorTickRouter activeRouter = router;
        if (activeRouter == null) {
            return;
        }
        activeRouter.logged(partition, upTo);
        for (Vendor vendor : allVendors()) {
            Long sequence = upTo.marks().get(vendor.name());
            // Forwarded ticks become durable with the reply, which has their verdicts.
            if (sequence != null && vendor.hasInFlight(partition) && !activeRouter.forwards(vendor, partition)) {
                vendor.logged(partition, sequence);
                updateProgress(vendor);
            }
        }
    }

    @Override
    public final void afterRelease(int partition) {
        VendorTickRouter activeRouter = router;
        if (activeRouter == null) {
            return;
        }
        activeRouter.close(partition);
        for (Vendor vendor : allVendors()) {
            if (vendor.hasInFlight(partition) && !activeRouter.forwards(vendor, partition)) {
                lost(vendor);
            }
        }
        resume();
    }

    @Override
    public final void resume() {
        Set<Runnable> all = Set.copyOf(waiting);
        waiting.clear();
        all.forEach(Runnable::run);
    }

    @Override
    public final FeedReport report() {
        return counters.report();
    }

    /** Stops what {@link #open} has started. */
    final void closed() {
        silence.ifPresent(SilenceMetrics::stop);
        VendorWatermark activeWatermark = watermark;
        if (activeWatermark != null) {
            activeWatermark.stop();
        }
    }

    private List<Vendor> allVendors() {
        List<Vendor> all = new ArrayList<>(vendors.all());
        all.add(localVendor);
        return all;
    }

    private void forwarded(Vendor vendor) {
        updateProgress(vendor);
        if (!waiting.isEmpty()) {
            resume();
        }
    }

    private void updateProgress(Vendor vendor) {
        if (vendor == localVendor) {
            acknowledge(vendor);
        } else {
            storeProgress(vendor);
        }
    }

    private void lost(Vendor vendor) {
        if (vendor == localVendor) {
            vendor.abandon();
        } else {
            vendor.rewind();
        }
        forget(vendor);
        requestAgain(vendor);
    }

    private void forget(Vendor vendor) {
        VendorTickRouter activeRouter = router;
        if (activeRouter != null && vendor != localVendor) {
            activeRouter.forget(vendor);
        }
    }
}
