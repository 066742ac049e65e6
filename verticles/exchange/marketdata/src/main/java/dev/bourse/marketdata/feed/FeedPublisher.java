package dev.bourse.marketdata.feed;

import dev.bourse.marketdata.market.MarketListener;
import dev.bourse.marketdata.market.MarketModel;
import dev.bourse.marketdata.protocol.MessageHeaderDecoder;
import dev.bourse.marketdata.protocol.RetransmitRequestDecoder;
import dev.bourse.platform.http.limit.TokenBuckets;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntFunction;
import org.agrona.DirectBuffer;
import org.jspecify.annotations.Nullable;

/**
 * Sends the multicast feed, independent of its sockets. Each sector has its own events, heartbeats and snapshots. It
 * retransmits events on request, up to a rate for each receiver. It never blocks. If a stream does not accept a
 * message, the next {@link #work} offers it again. One thread.
 */
public final class FeedPublisher {

    private static final int MAX_RECEIVERS = 10_000;

    private final List<SectorPublisher> publishers = new ArrayList<>();
    private final EventEncoder encoder;
    private final TokenBuckets<String> budgets;
    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final RetransmitRequestDecoder request = new RetransmitRequestDecoder();
    private @Nullable MarketModel market;
    private long requests;
    private int timeline;

    /** The streams of a sector's events, retransmitted events and snapshots. */
    public record SectorStreams(MessageStream live, MessageStream repair, MessageStream snapshots) {}

    /**
     * The limits of retransmission.
     *
     * @param retainedEvents events that each sector keeps, a power of two
     * @param rate events a second for one receiver. A request counts as one more
     */
    public record Retransmission(int retainedEvents, int rate) {}

    /** @param streams opens the streams of a sector */
    public FeedPublisher(FeedSectors sectors, Retransmission limits, IntFunction<SectorStreams> streams) {
        for (int sector = 0; sector < sectors.count(); sector++) {
            publishers.add(new SectorPublisher(sectors, sector, limits.retainedEvents(), streams.apply(sector)));
        }
        encoder = new EventEncoder(sectors, publishers);
        budgets = new TokenBuckets<>(limits.rate(), limits.rate(), MAX_RECEIVERS);
    }

    /** The listener for market events. It keeps them until {@link #work} sends them. */
    public MarketListener listener() {
        return encoder;
    }

    /** The number of a sector's newest event. */
    public long lastNumber(int sector) {
        return publishers.get(sector).events().lastNumber();
    }

    /** Retransmission requests so far. */
    public long requests() {
        return requests;
    }

    /** Rejected requests, because their events were no longer kept. */
    public long rejections() {
        return publishers.stream().mapToLong(SectorPublisher::rejections).sum();
    }

    /** Dropped requests, because their receiver was above its rate. */
    public long limited() {
        return budgets.refused();
    }

    /** Sends this market from now on. Its earlier events are only in its snapshots. */
    public void follow(MarketModel followed) {
        market = followed;
        publishers.forEach(publisher -> publisher.begin(followed.number()));
        followed.instruments()
                .forEach(instrument -> encoder.assign(
                        instrument.definition().id(), instrument.symbols().getFirst()));
    }

    /** Sets the timeline of the exchange. A heartbeat announces a new one before any further event. */
    public void timeline(int number) {
        if (number != timeline) {
            timeline = number;
            publishers.forEach(publisher -> publisher.timeline(number));
        }
    }

    /** Skips all events so far, because they were read from history. They are sent on request only. */
    public void skip() {
        publishers.forEach(SectorPublisher::skip);
    }

    /**
     * Sends the messages that are due, as far as the streams accept them.
     *
     * @param nowNanos time of a monotonic clock
     * @param snapshotMessages maximum number of snapshot messages of each sector
     * @return number of messages sent
     */
    public int work(long nowNanos, int snapshotMessages) {
        int done = 0;
        if (market != null) {
            for (SectorPublisher publisher : publishers) {
                done += publisher.work(nowNanos, market, snapshotMessages);
            }
        }
        return done;
    }

    /** Handles a retransmission request. One above the limit gets no answer, because answers go to all receivers. */
    public void onRequest(String receiver, long nowNanos, DirectBuffer message, int offset, int length) {
        if (market == null || length < MessageHeaderDecoder.ENCODED_LENGTH + RetransmitRequestDecoder.BLOCK_LENGTH) {
            return;
        }
        header.wrap(message, offset);
        if (header.schemaId() != RetransmitRequestDecoder.SCHEMA_ID
                || header.templateId() != RetransmitRequestDecoder.TEMPLATE_ID) {
            return;
        }
        int sector = request.wrapAndApplyHeader(message, offset, header).sector();
        requests++;
        if (sector >= 0 && sector < publishers.size() && budgets.take(receiver, nowNanos) == 0) {
            long events = publishers.get(sector).retransmit(request.after(), request.until(), market.number());
            budgets.charge(receiver, events, nowNanos);
        }
    }
}
