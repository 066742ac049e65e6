package dev.bourse.marketdata.feed;

import dev.bourse.exchange.book.AuctionIndication;
import dev.bourse.marketdata.market.InstrumentMarket;
import dev.bourse.marketdata.market.MarketModel;
import dev.bourse.marketdata.protocol.AuctionIndicatedEncoder;
import dev.bourse.marketdata.protocol.HeartbeatEncoder;
import dev.bourse.marketdata.protocol.MessageHeaderEncoder;
import dev.bourse.marketdata.protocol.NothingMissedEncoder;
import dev.bourse.marketdata.protocol.RetransmitRefusedEncoder;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import org.agrona.concurrent.UnsafeBuffer;

/** Sends the events, retransmissions, heartbeats and snapshots of one sector. One thread. */
final class SectorPublisher {

    /** Maximum number of events that one request can retransmit. */
    private static final int MAX_RETRANSMITTED = 4_096;

    private static final int MAX_REPAIRS = 256;

    private static final long SECOND = TimeUnit.SECONDS.toNanos(1);
    private static final int MAX_EVENTS_PER_CALL = 256;

    private final EventBuffer events;
    private final FeedSectors sectors;
    private final int sector;
    private final List<Integer> instrumentIds = new ArrayList<>();
    private final Deque<Repair> repairs = new ArrayDeque<>();
    private final MessageStream live;
    private final MessageStream repair;
    private final SnapshotCycle snapshots;
    private final UnsafeBuffer buffer = new UnsafeBuffer(new byte[128]);
    private final MessageHeaderEncoder header = new MessageHeaderEncoder();
    private final HeartbeatEncoder heartbeat = new HeartbeatEncoder();
    private final AuctionIndicatedEncoder indicated = new AuctionIndicatedEncoder();
    private final RetransmitRefusedEncoder refused = new RetransmitRefusedEncoder();
    private final NothingMissedEncoder nothingMissed = new NothingMissedEncoder();
    private long sent;
    private long sentNumber;
    private long lastHeartbeat = Long.MIN_VALUE;
    private long rejections;
    private int timeline;
    private boolean announced = true;

    /** The indexes of events to retransmit, without {@code end}. */
    private record Repair(long first, long end) {}

    SectorPublisher(FeedSectors sectors, int sector, int retainedEvents, FeedPublisher.SectorStreams streams) {
        this.sectors = sectors;
        this.sector = sector;
        events = new EventBuffer(retainedEvents);
        live = streams.live();
        repair = streams.repair();
        snapshots = new SnapshotCycle(instrumentIds, streams.snapshots());
    }

    EventBuffer events() {
        return events;
    }

    long rejections() {
        return rejections;
    }

    void add(int instrumentId) {
        instrumentIds.add(instrumentId);
    }

    int work(long nowNanos, MarketModel market, int snapshotMessages) {
        if (!announced) {
            announced = true;
            sendHeartbeat(market);
        }
        int done = sendEvents() + sendRepairs();
        if (lastHeartbeat == Long.MIN_VALUE || nowNanos - lastHeartbeat >= SECOND) {
            lastHeartbeat = nowNanos;
            done += sendHeartbeat(market);
        }
        return done + snapshots.send(market, snapshotMessages);
    }

    /** Starts again without instruments, after an output. Events up to it cannot be retransmitted. */
    void begin(long number) {
        events.begin(number);
        instrumentIds.clear();
        snapshots.restart();
        repairs.clear();
        skip();
    }

    void timeline(int number) {
        timeline = number;
        announced = false;
    }

    void skip() {
        sent = events.count();
        sentNumber = events.lastNumber();
    }

    /**
     * Answers a request. A sender that is behind the receiver stays silent.
     *
     * @param applied number of the last output that this sender knows
     * @return number of events that are retransmitted because of this request
     */
    long retransmit(long after, long until, long applied) {
        long first = events.firstAfter(after);
        long end = Math.min(events.firstAfter(until), first + MAX_RETRANSMITTED);
        if (after < (first == events.count() ? events.lastNumber() : events.previous(first))) {
            reject(after);
        } else if (first < end) {
            return enqueue(first, end);
        } else if (after < until && until <= applied) {
            nothingMissed.wrapAndApplyHeader(buffer, 0, header).after(after).until(until);
            repair.offer(buffer, 0, MessageHeaderEncoder.ENCODED_LENGTH + NothingMissedEncoder.BLOCK_LENGTH);
        }
        return 0;
    }

    /** Receivers that miss the same events share one retransmission. */
    private long enqueue(long first, long end) {
        if (repairs.size() == MAX_REPAIRS
                || repairs.stream().anyMatch(waiting -> waiting.first() <= first && end <= waiting.end())) {
            return 0;
        }
        repairs.add(new Repair(first, end));
        return end - first;
    }

    private void reject(long after) {
        rejections++;
        refused.wrapAndApplyHeader(buffer, 0, header)
                .after(after)
                .oldest(events.count() == 0 ? 0 : events.number(events.oldest()));
        // If the stream does not accept this message, the receiver repeats its request.
        repair.offer(buffer, 0, MessageHeaderEncoder.ENCODED_LENGTH + RetransmitRefusedEncoder.BLOCK_LENGTH);
    }

    private int sendEvents() {
        // Receivers see overwritten events as a gap.
        sent = Math.max(sent, events.oldest());
        int done = 0;
        while (sent < events.count()
                && done < MAX_EVENTS_PER_CALL
                && live.offer(events.buffer(), events.offset(sent), events.length(sent))) {
            sentNumber = events.number(sent);
            sent++;
            done++;
        }
        return done;
    }

    /** Long retransmissions take turns, so that one receiver does not delay the others. */
    private int sendRepairs() {
        Repair next = repairs.poll();
        if (next == null) {
            return 0;
        }
        long index = Math.max(next.first(), events.oldest());
        int done = 0;
        while (index < next.end()
                && done < MAX_EVENTS_PER_CALL
                && repair.offer(events.buffer(), events.offset(index), events.length(index))) {
            index++;
            done++;
        }
        if (index < next.end()) {
            repairs.add(new Repair(index, next.end()));
        }
        return done;
    }

    private int sendHeartbeat(MarketModel market) {
        heartbeat
                .wrapAndApplyHeader(buffer, 0, header)
                .number(sentNumber)
                .time(market.time())
                .instruments(instrumentIds.size())
                .sectors(sectors.count())
                .sectorsHash(sectors.hash())
                .sector(sectors.name(sector))
                .timeline(timeline);
        live.offer(buffer, 0, MessageHeaderEncoder.ENCODED_LENGTH + HeartbeatEncoder.BLOCK_LENGTH);
        for (int id : instrumentIds) {
            InstrumentMarket instrument = Objects.requireNonNull(market.instrument(id));
            if (instrument.phase().collects()) {
                indicate(market, instrument);
            }
        }
        return 1;
    }

    private void indicate(MarketModel market, InstrumentMarket instrument) {
        AuctionIndication found = instrument.auction();
        if (found.price != AuctionIndication.NO_PRICE) {
            indicated
                    .wrapAndApplyHeader(buffer, 0, header)
                    .number(market.number())
                    .price(found.price)
                    .volume(found.volume)
                    .surplus(found.surplus)
                    .instrumentId(instrument.definition().id());
            live.offer(buffer, 0, MessageHeaderEncoder.ENCODED_LENGTH + AuctionIndicatedEncoder.BLOCK_LENGTH);
        }
    }
}
