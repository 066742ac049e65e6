package dev.bourse.data.venue;

import dev.bourse.data.venue.VenueEvent.Trade;
import java.util.ArrayDeque;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Orders the trades of one market by their ids, each once. Trades after a gap wait until the venue's history has filled
 * it, or until it is skipped. Used by one thread.
 */
public final class TradeSequence {
    /** A longer gap is skipped, since current trades would wait for minutes. */
    static final int LONGEST_GAP = 100_000;

    /** The number of requests without progress after which a gap is skipped. */
    static final int ATTEMPTS = 8;

    /** Further trades are dropped, and requested from the history later. */
    static final int MAX_WAITING = 20_000;

    /** A far lower id whose time is this much newer means that the venue has restarted its numbering. */
    private static final long RENUMBERED_MILLIS = 60_000;

    /** Older trades are requested from the history after a failover. */
    private static final int MAX_RECENT = 2_000;

    private final ArrayDeque<Trade> recent = new ArrayDeque<>();
    private final NavigableMap<Long, Trade> waiting = new TreeMap<>();
    private final GapListener gaps;
    private long lastId;
    private long lastTime;
    private long newestId;
    private int attempts;

    /** Whether trades may have been missed while there was no connection. */
    private boolean unsure;

    /** Receives the gaps that are skipped. */
    @FunctionalInterface
    public interface GapListener {
        /** The trades with these ids are lost. Both are included. */
        void missed(long first, long last);
    }

    /** Continues after a trade. If its time is 0, begins with the first trade that arrives. */
    public TradeSequence(long lastId, long lastTime, GapListener gaps) {
        this.lastId = lastId;
        this.lastTime = lastTime;
        this.gaps = gaps;
    }

    /** Buffers a trade while another process publishes the trades. */
    void standBy(Trade trade) {
        if (recent.size() == MAX_RECENT) {
            recent.remove();
        }
        recent.add(trade);
    }

    /** Continues after the last trade that another process has passed on. */
    public void continueAfter(long id, long time) {
        waiting.clear();
        lastId = id;
        lastTime = time;
        newestId = 0;
        recent.stream().filter(trade -> trade.time() >= time).forEach(this::add);
        recent.clear();
        connected();
    }

    /** The id of the last trade that was passed on or skipped. */
    public long lastId() {
        return lastId;
    }

    /** The time of the last trade that was passed on, 0 before the first. */
    public long lastTime() {
        return lastTime;
    }

    /** A new connection has begun. */
    public void connected() {
        unsure = true;
        attempts = 0;
    }

    /** Whether the trades after {@link #lastId} must be requested from the history. */
    public boolean hasGap() {
        return lastTime > 0 && next() == null && (unsure || newestId > lastId);
    }

    /** Adds an answer of the history, and returns the number of its trades that were missing. */
    public int fill(List<Trade> page) {
        int added = 0;
        for (Trade trade : page) {
            added += keep(trade) ? 1 : 0;
        }
        if (page.stream().noneMatch(trade -> trade.id() > lastId)) {
            unsure = false;
            fillFailed();
        } else if (next() == null) {
            // The history has later trades, so it will never have the next one.
            skipGap();
        }
        return added;
    }

    /** The history has not answered. */
    public void fillFailed() {
        if (hasGap() && ++attempts >= ATTEMPTS) {
            skipGap();
        }
    }

    /** Adds a trade of the stream. Returns false if it is a repetition. */
    boolean add(Trade trade) {
        if (lastTime > 0 && trade.id() < lastId / 2 && trade.time() > lastTime + RENUMBERED_MILLIS) {
            lastTime = 0;
            newestId = 0;
            waiting.clear();
        }
        boolean added = keep(trade);
        exists(trade.id());
        return added;
    }

    /** Records that the venue has a trade with this id. */
    void exists(long id) {
        unsure = false;
        newestId = Math.max(newestId, id);
        if (hasGap() && gapEnd() - lastId > LONGEST_GAP) {
            skipGap();
        }
    }

    /** The trade to pass on, null if it has not arrived. */
    @Nullable
    Trade next() {
        return lastTime == 0 && !waiting.isEmpty() ? waiting.firstEntry().getValue() : waiting.get(lastId + 1);
    }

    /** The result of {@link #next} was passed on. */
    void advance(Trade trade) {
        waiting.remove(trade.id());
        lastId = trade.id();
        lastTime = trade.time();
        attempts = 0;
    }

    private boolean keep(Trade trade) {
        boolean added = (lastTime == 0 || trade.id() > lastId) && waiting.putIfAbsent(trade.id(), trade) == null;
        newestId = Math.max(newestId, trade.id());
        if (waiting.size() > MAX_WAITING) {
            waiting.pollLastEntry();
        }
        return added;
    }

    private long gapEnd() {
        return waiting.isEmpty() ? newestId : waiting.firstKey() - 1;
    }

    private void skipGap() {
        long end = gapEnd();
        if (end > lastId) {
            gaps.missed(lastId + 1, end);
            lastId = end;
        }
        unsure = false;
        attempts = 0;
    }
}
