package dev.bourse.marketdata.multicast;

import dev.bourse.marketdata.feed.FeedPublisher;
import dev.bourse.marketdata.feed.MessageStream;
import dev.bourse.marketdata.market.MarketListener;
import dev.bourse.marketdata.market.MarketModel;
import dev.bourse.marketdata.reader.MarketReader;
import dev.bourse.platform.telemetry.Telemetry;
import io.aeron.Aeron;
import io.aeron.ExclusivePublication;
import io.aeron.Image;
import io.aeron.Publication;
import io.aeron.Subscription;
import io.aeron.logbuffer.FragmentHandler;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.agrona.CloseHelper;
import org.agrona.DirectBuffer;

/** Sends one line of the feed by multicast and answers retransmission requests. Runs on the market's thread. */
public final class MulticastSender implements MarketReader.Sender {
    private static final int MAX_REQUESTS_PER_CALL = 8;

    private final List<ExclusivePublication> publications = new ArrayList<>();
    private final Subscription requests;
    private final FeedPublisher publisher;
    private final FragmentHandler onRequest;
    private final long nanosOfSnapshotMessage;
    private final AtomicLong sent = new AtomicLong();
    private final AtomicLong requested = new AtomicLong();
    private final AtomicLong limited = new AtomicLong();
    private long snapshotsDueAt = System.nanoTime();

    /** Opens the streams of all sectors. */
    public MulticastSender(Aeron aeron, MulticastOptions options) {
        MulticastChannels channels = options.channels();
        requests = aeron.addSubscription(channels.requesting(), MulticastChannels.REQUESTS);
        publisher = new FeedPublisher(
                options.sectors(),
                options.retransmission(),
                sector -> new FeedPublisher.SectorStreams(
                        open(aeron, channels, sector, MulticastChannels.LIVE),
                        open(aeron, channels, sector, MulticastChannels.REPAIR),
                        open(aeron, channels, sector, MulticastChannels.SNAPSHOTS)));
        onRequest = (buffer, offset, length, header) -> publisher.onRequest(
                ((Image) header.context()).sourceIdentity(), System.nanoTime(), buffer, offset, length);
        nanosOfSnapshotMessage = TimeUnit.SECONDS.toNanos(1) / options.snapshotMessages();
    }

    private MessageStream open(Aeron aeron, MulticastChannels channels, int sector, int stream) {
        ExclusivePublication publication = aeron.addExclusivePublication(channels.sending(sector, stream), stream);
        publications.add(publication);
        return (buffer, offset, length) -> offer(publication, buffer, offset, length);
    }

    /** The listener for market events. */
    public MarketListener listener() {
        return publisher.listener();
    }

    /** Sends snapshots of this market from now on. */
    @Override
    public void follow(MarketModel market) {
        publisher.follow(market);
    }

    /** The sender without its sockets, for its counters. */
    public FeedPublisher publisher() {
        return publisher;
    }

    /** Registers the metrics. */
    public void measure(Telemetry telemetry) {
        telemetry.gauge("marketdata.multicast.sent", "messages sent by multicast", sent::get);
        telemetry.gauge("marketdata.multicast.requests", "retransmission requests received", requested::get);
        telemetry.gauge("marketdata.multicast.limited", "Receiver requests that exceeded the rate limit", limited::get);
    }

    @Override
    public void timeline(int number) {
        publisher.timeline(number);
    }

    @Override
    public void skipHistory() {
        publisher.skip();
    }

    @Override
    public int work(long nowNanos) {
        int done = requests.poll(onRequest, MAX_REQUESTS_PER_CALL);
        requested.lazySet(publisher.requests());
        limited.lazySet(publisher.limited());
        int due = Math.clamp((nowNanos - snapshotsDueAt) / nanosOfSnapshotMessage, 0, 256);
        if (due > 0) {
            snapshotsDueAt = nowNanos;
        }
        return done + publisher.work(nowNanos, due);
    }

    @Override
    public void close() {
        CloseHelper.closeAll(publications);
        requests.close();
    }

    /** Without subscribers, an event counts as sent, and snapshots wait. */
    private boolean offer(ExclusivePublication to, DirectBuffer buffer, int offset, int length) {
        long position = to.offer(buffer, offset, length);
        if (position > 0) {
            sent.lazySet(sent.get() + 1);
            return true;
        }
        if (position == Publication.NOT_CONNECTED) {
            return to.streamId() != MulticastChannels.SNAPSHOTS;
        }
        if (position == Publication.CLOSED || position == Publication.MAX_POSITION_EXCEEDED) {
            throw new IllegalStateException(
                    "multicast stream " + to.streamId() + " failed: " + Publication.errorString(position));
        }
        return false;
    }
}
