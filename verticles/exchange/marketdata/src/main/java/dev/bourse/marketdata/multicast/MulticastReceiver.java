package dev.bourse.marketdata.multicast;

import dev.bourse.marketdata.feed.FeedListener;
import dev.bourse.marketdata.feed.FeedReceiver;
import dev.bourse.marketdata.protocol.MessageHeaderEncoder;
import dev.bourse.marketdata.protocol.RetransmitRequestEncoder;
import io.aeron.Aeron;
import io.aeron.Publication;
import io.aeron.Subscription;
import io.aeron.logbuffer.FragmentHandler;
import java.util.ArrayList;
import java.util.List;
import org.agrona.CloseHelper;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.jspecify.annotations.Nullable;

/**
 * A library for programs that need the order book of every instrument of a sector by order. Call {@link #poll}
 * repeatedly on one thread, and read {@link #feed} between two calls.
 */
public final class MulticastReceiver implements AutoCloseable {
    private static final int FRAGMENTS = 64;
    private static final int DEFAULT_CAPACITY = 1 << 16;

    private final List<LineStream> streams = new ArrayList<>();
    private final List<Publication> requests = new ArrayList<>();
    private final int sector;
    private final FeedReceiver feed;
    private final UnsafeBuffer request =
            new UnsafeBuffer(new byte[MessageHeaderEncoder.ENCODED_LENGTH + RetransmitRequestEncoder.BLOCK_LENGTH]);
    private final MessageHeaderEncoder header = new MessageHeaderEncoder();
    private final RetransmitRequestEncoder encoder = new RetransmitRequestEncoder();

    private @Nullable RuntimeException failure;

    private record LineStream(Subscription subscription, FragmentHandler handler) {}

    /**
     * Joins the groups of a sector.
     *
     * @param aeron client of a media driver, which this receiver does not close
     * @param lines the addresses of one sender, or of both
     * @param sector 0 if the feed has no sectors
     */
    public MulticastReceiver(Aeron aeron, List<MulticastChannels> lines, int sector, FeedListener listener) {
        this.sector = sector;
        feed = new FeedReceiver(lines.size(), DEFAULT_CAPACITY, listener, this::request);
        for (MulticastChannels channels : lines) {
            int line = requests.size();
            requests.add(aeron.addPublication(channels.requesting(), MulticastChannels.REQUESTS));
            for (int stream : List.of(MulticastChannels.LIVE, MulticastChannels.REPAIR, MulticastChannels.SNAPSHOTS)) {
                streams.add(new LineStream(
                        aeron.addSubscription(channels.receiving(sector), stream),
                        (buffer, offset, length, frame) -> onMessage(line, buffer, offset, length)));
            }
        }
    }

    /** The received market data. */
    public FeedReceiver feed() {
        return feed;
    }

    /**
     * Receives the available messages.
     *
     * @param nowNanos time of a monotonic clock
     * @return number of messages
     * @throws IllegalStateException if a message could not be applied, so that the books may be wrong
     */
    public int poll(long nowNanos) {
        int received = 0;
        for (LineStream stream : streams) {
            received += stream.subscription().poll(stream.handler(), FRAGMENTS);
        }
        if (failure != null) {
            throw new IllegalStateException(failure.getMessage(), failure);
        }
        feed.work(nowNanos);
        return received;
    }

    @Override
    public void close() {
        streams.forEach(stream -> stream.subscription().close());
        CloseHelper.closeAll(requests);
    }

    /** Aeron would only log an exception of its handler. */
    private void onMessage(int line, DirectBuffer buffer, int offset, int length) {
        try {
            feed.onMessage(line, buffer, offset, length);
        } catch (RuntimeException cause) {
            failure = cause;
        }
    }

    private void request(int line, long after, long until) {
        encoder.wrapAndApplyHeader(request, 0, header).after(after).until(until).sector(sector);
        // A request that cannot be sent now is repeated soon.
        requests.get(line).offer(request);
    }
}
