package dev.bourse.marketdata.feed;

import dev.bourse.marketdata.protocol.AuctionIndicatedDecoder;
import dev.bourse.marketdata.protocol.DayClosedDecoder;
import dev.bourse.marketdata.protocol.HeartbeatDecoder;
import dev.bourse.marketdata.protocol.InstrumentListedDecoder;
import dev.bourse.marketdata.protocol.MessageHeaderDecoder;
import dev.bourse.marketdata.protocol.NothingMissedDecoder;
import dev.bourse.marketdata.protocol.PricesAdjustedDecoder;
import dev.bourse.marketdata.protocol.RetransmitRefusedDecoder;
import dev.bourse.marketdata.protocol.SnapshotEndedDecoder;
import dev.bourse.marketdata.protocol.SnapshotStartedDecoder;
import dev.bourse.marketdata.protocol.SymbolChangedDecoder;
import dev.bourse.marketdata.protocol.TicksRefinedDecoder;
import dev.bourse.marketdata.protocol.TradeRestatedDecoder;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.jspecify.annotations.Nullable;

/**
 * Receives one sector of the multicast feed, independent of its sockets, and maintains its books by order. Pass it the
 * messages of all lines as they arrive, and call {@link #work} regularly. It takes each event from the line that has it
 * first, and requests missing events. If a gap cannot be filled, it restores all books from snapshots. Memory is
 * bounded. One thread.
 */
public final class FeedReceiver {

    private final int maxPending;
    private final FeedListener listener;
    private final GapRecovery recovery;
    private final EventApplier applier;
    private final List<FeedLine> lines;
    private final EventBuffer recent;
    /** Events after a gap, by number. */
    private final TreeMap<Long, byte[]> pending = new TreeMap<>();

    private final UnsafeBuffer pendingBuffer = new UnsafeBuffer(0, 0);
    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final HeartbeatDecoder heartbeat = new HeartbeatDecoder();
    private final AuctionIndicatedDecoder indicated = new AuctionIndicatedDecoder();
    private final RetransmitRefusedDecoder refused = new RetransmitRefusedDecoder();
    private final NothingMissedDecoder nothingMissed = new NothingMissedDecoder();
    private @Nullable SectorDescription sector;
    private boolean started;
    /** All events after this number are known. */
    private long base;

    private long last;
    /** The highest event number that is known to exist. */
    private long known;

    private long indicatedNumber;
    private long losses;
    private int timeline;

    /** A sector, as its heartbeat describes it. */
    public record SectorDescription(String name, int instruments, int sectors, int sectorsHash) {}

    /** @param capacity maximum number of events after a gap, and of events kept to update snapshots, a power of two */
    public FeedReceiver(int lineCount, int capacity, FeedListener listener, RetransmitRequester requester) {
        this.maxPending = capacity;
        this.listener = listener;
        recovery = new GapRecovery(lineCount, listener, requester);
        applier = new EventApplier(listener);
        lines = Stream.generate(() -> new FeedLine(new SnapshotAssembler(applier.instruments())))
                .limit(lineCount)
                .toList();
        recent = new EventBuffer(capacity);
    }

    /** The sector, empty before its first heartbeat. */
    public Optional<SectorDescription> sector() {
        return Optional.ofNullable(sector);
    }

    public List<FeedLine> lines() {
        return lines;
    }

    /** The instruments by id. Unmodifiable. */
    public Map<Integer, ReceivedInstrument> instruments() {
        return Collections.unmodifiableMap(applier.instruments());
    }

    /** The number of the last event that was applied without a gap before it. */
    public long number() {
        return last;
    }

    /** Whether all instruments are known, their books are complete, and no gap is open. */
    public boolean isComplete() {
        return sector != null
                && known <= last
                && sector.instruments() <= applier.instruments().size()
                && applier.instruments().values().stream().allMatch(ReceivedInstrument::isComplete);
    }

    /** Gaps of all lines together, whose events were requested. */
    public long gaps() {
        return recovery.gaps();
    }

    /** Gaps that could not be filled. Each of them made all books incomplete. */
    public long losses() {
        return losses;
    }

    /** Handles a message of any stream of a line. Fails if the senders have different sectors. */
    public void onMessage(int line, DirectBuffer buffer, int offset, int length) {
        if (length < MessageHeaderDecoder.ENCODED_LENGTH) {
            return;
        }
        header.wrap(buffer, offset);
        int template = header.templateId();
        if (length < MessageHeaderDecoder.ENCODED_LENGTH + header.blockLength()
                || header.schemaId() != HeartbeatDecoder.SCHEMA_ID) {
            return;
        }
        lines.get(line).messages++;
        if (template != HeartbeatDecoder.TEMPLATE_ID
                && lines.get(line).timeline < timeline
                && lines.get(line).timeline > 0) {
            // The sender of this line has not followed a restore yet.
            return;
        }
        if (isEvent(template)) {
            onEvent(line, buffer, offset, length);
        } else if (template >= SnapshotStartedDecoder.TEMPLATE_ID && template <= SnapshotEndedDecoder.TEMPLATE_ID) {
            onSnapshot(line, buffer, offset);
        } else if (template == HeartbeatDecoder.TEMPLATE_ID) {
            onHeartbeat(line, heartbeat.wrapAndApplyHeader(buffer, offset, header));
        } else if (template == RetransmitRefusedDecoder.TEMPLATE_ID) {
            refused.wrapAndApplyHeader(buffer, offset, header);
            recovery.refused(line, refused.after());
        } else if (template == NothingMissedDecoder.TEMPLATE_ID) {
            onNothingMissed(nothingMissed.wrapAndApplyHeader(buffer, offset, header));
        } else if (template == AuctionIndicatedDecoder.TEMPLATE_ID) {
            onIndicated(indicated.wrapAndApplyHeader(buffer, offset, header));
        }
    }

    private static boolean isEvent(int template) {
        return switch (template) {
            case TicksRefinedDecoder.TEMPLATE_ID,
                    TradeRestatedDecoder.TEMPLATE_ID,
                    PricesAdjustedDecoder.TEMPLATE_ID,
                    SymbolChangedDecoder.TEMPLATE_ID -> true;
            default -> template >= InstrumentListedDecoder.TEMPLATE_ID && template <= DayClosedDecoder.TEMPLATE_ID;
        };
    }

    /** Requests missing events. Discards all books if they do not arrive. */
    public void work(long nowNanos) {
        if (!recovery.work(nowNanos, last, endOfGap())) {
            discardBooks();
        }
    }

    private void onHeartbeat(int line, HeartbeatDecoder message) {
        lines.get(line).timeline = message.timeline();
        if (message.timeline() < timeline) {
            return;
        }
        if (timeline > 0 && message.timeline() > timeline) {
            startAgain();
        }
        timeline = message.timeline();
        if (sector != null && sector.sectorsHash() != message.sectorsHash()) {
            throw new IllegalStateException("the senders have different sectors, or the sectors have changed");
        }
        int instruments = Math.max(message.instruments(), sector == null ? 0 : sector.instruments());
        sector = new SectorDescription(message.sector(), instruments, message.sectors(), message.sectorsHash());
        advance(line, message.number(), message.number());
    }

    /** After a restore of the exchange, the same numbers can stand for other events. */
    private void startAgain() {
        losses++;
        started = false;
        sector = null;
        known = 0;
        indicatedNumber = 0;
        pending.clear();
        recent.clear();
        recovery.abandon();
        lines.forEach(each -> each.number = -1);
        applier.instruments().clear();
        listener.lost();
    }

    /**
     * Skips a range without events. A sender that has just started counts from an output that may not be an event,
     * which looks like a gap to the receiver.
     */
    private void onNothingMissed(NothingMissedDecoder message) {
        if (started && message.after() <= last && last < message.until()) {
            last = message.until();
            applyPending();
        }
    }

    private void onIndicated(AuctionIndicatedDecoder message) {
        if (message.number() >= indicatedNumber) {
            indicatedNumber = message.number();
            listener.indicated(
                    message.number(), message.instrumentId(), message.price(), message.volume(), message.surplus());
        }
    }

    private void advance(int line, long previous, long number) {
        if (!started) {
            started = true;
            base = previous;
            last = previous;
        }
        FeedLine from = lines.get(line);
        if (from.number >= 0 && previous > from.number) {
            from.gaps++;
            listener.lineGap(line, from.number, previous);
        }
        from.number = Math.max(from.number, number);
        if (number > known) {
            known = number;
            recovery.leads(line);
        }
    }

    private void onEvent(int line, DirectBuffer buffer, int offset, int length) {
        long number = buffer.getLong(offset + MessageHeaderDecoder.ENCODED_LENGTH, MessageHeaderDecoder.BYTE_ORDER);
        long previous = previous(buffer, offset);
        advance(line, previous, number);
        if (number <= last) {
            return;
        }
        if (pending.isEmpty() || !pending.containsKey(number)) {
            lines.get(line).first++;
        }
        if (previous > last) {
            keepPending(buffer, offset, length, number);
        } else {
            apply(buffer, offset, length, number);
            applyPending();
        }
    }

    private static long previous(DirectBuffer buffer, int offset) {
        return buffer.getLong(
                offset + MessageHeaderDecoder.ENCODED_LENGTH + Long.BYTES, MessageHeaderDecoder.BYTE_ORDER);
    }

    private void keepPending(DirectBuffer buffer, int offset, int length, long number) {
        byte[] copy = new byte[length];
        buffer.getBytes(offset, copy);
        pending.put(number, copy);
        if (pending.size() > maxPending) {
            discardBooks();
        }
    }

    private void apply(DirectBuffer buffer, int offset, int length, long number) {
        recent.buffer().putBytes(recent.nextOffset(), buffer, offset, length);
        recent.append(number, length);
        last = number;
        applier.apply(buffer, offset, 0);
    }

    private void applyPending() {
        while (!pending.isEmpty()) {
            Map.Entry<Long, byte[]> first = pending.firstEntry();
            pendingBuffer.wrap(first.getValue());
            if (first.getKey() > last && previous(pendingBuffer, 0) > last) {
                return;
            }
            pending.pollFirstEntry();
            if (first.getKey() > last) {
                apply(pendingBuffer, 0, first.getValue().length, first.getKey());
            }
        }
    }

    /** The number of the last missing event of the oldest gap. */
    private long endOfGap() {
        if (pending.isEmpty()) {
            return known;
        }
        pendingBuffer.wrap(pending.firstEntry().getValue());
        return previous(pendingBuffer, 0);
    }

    /** Discards all books and continues after the gap. Snapshots restore the books. */
    private void discardBooks() {
        losses++;
        base = endOfGap();
        last = base;
        recovery.abandon();
        recent.clear();
        applier.instruments().values().forEach(ReceivedInstrument::discardBook);
        listener.lost();
        applyPending();
    }

    /** A snapshot that is older than the recent events cannot be updated and is ignored. */
    private void onSnapshot(int line, DirectBuffer buffer, int offset) {
        long oldest = recent.oldest() == 0 ? base : recent.previous(recent.oldest());
        ReceivedInstrument restored =
                lines.get(line).snapshots.onMessage(buffer, offset, started ? oldest : Long.MAX_VALUE);
        if (restored == null) {
            return;
        }
        int id = restored.definition().id();
        listener.restored(restored.number(), id);
        for (long index = recent.firstAfter(restored.number()); index < recent.count(); index++) {
            applier.apply(recent.buffer(), recent.offset(index), id);
        }
    }
}
