package dev.bourse.exchange.core.table;

import dev.bourse.exchange.matching.Phase;
import dev.bourse.market.snapshot.Snapshot;
import java.util.Arrays;

/** The markets by their number, with their scheduled transitions. Not thread-safe. */
public final class Markets {
    /** Maximum market number. The first market has number 0. */
    public static final int MAX_ID = 255;

    private static final long NEVER = Long.MAX_VALUE;

    /** All markets without gaps. A market exists if there is one with a higher number. */
    private Market[] markets = {new Market(0)};
    /** The time of the next transition of any market, or {@link #NEVER}. */
    private long first = NEVER;
    /** Counts changes of the schedules, so that callers can detect them. */
    private long changes;

    private boolean halted;

    public int count() {
        return markets.length;
    }

    public Market at(int id) {
        return markets[id];
    }

    public long first() {
        return first;
    }

    public long changes() {
        return changes;
    }

    /** Returns whether the whole market is halted. */
    public boolean isHalted() {
        return halted;
    }

    /** Notes whether the whole market is halted. It changes no phase. */
    public void setHalted(boolean halted) {
        this.halted = halted;
    }

    /** Creates the market with this number, and all markets below it, if they do not exist. */
    public void createUpTo(int id) {
        int known = markets.length;
        if (id >= known) {
            markets = Arrays.copyOf(markets, id + 1);
            for (int i = known; i <= id; i++) {
                markets[i] = new Market(i);
            }
        }
    }

    /** Notes that an instrument has left phase CLOSED. */
    public void phaseChanged(CoreInstrument instrument, Phase to) {
        if (to != Phase.CLOSED) {
            markets[instrument.marketId].opened = true;
        }
    }

    /** Saves or loads all markets with their schedules. */
    public void transfer(Snapshot snapshot) {
        int count = snapshot.integer("markets", markets.length, 1, MAX_ID + 1);
        if (snapshot.isLoading()) {
            markets = new Market[] {};
            createUpTo(count - 1);
        }
        for (Market market : markets) {
            market.transfer(snapshot);
        }
        if (snapshot.isLoading()) {
            scheduleChanged();
        }
    }

    /** Finds the next transition again, after a schedule has changed. */
    public void scheduleChanged() {
        changes++;
        first = NEVER;
        for (Market market : markets) {
            if (market.schedule.size() > 0) {
                first = Math.min(first, market.schedule.time(0));
            }
        }
    }

    /** Saves or loads the halt of the whole market, which has its own place in a snapshot. */
    public void transferHalt(Snapshot snapshot) {
        halted = snapshot.flag("halt of the market", halted);
    }
}
