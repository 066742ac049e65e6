package dev.bourse.exchange.core;

import dev.bourse.exchange.matching.OrderBook;
import dev.bourse.exchange.matching.Phase;
import dev.bourse.exchange.protocol.RejectReason;
import dev.bourse.market.snapshot.Snapshot;

/**
 * Changes the phases of instruments: by command, by schedule, for the whole market, and by time after a trade outside
 * the price band. Not thread-safe.
 *
 * <p>A trade outside the price band starts an auction of {@link #AUCTION_MICROS}. After the auction, the band only
 * prevents trades for {@link #CALM_MICROS}. An account that moves the price again and again can therefore interrupt an
 * instrument for at most a sixth of the time.
 */
final class Phases {
    static final long AUCTION_MICROS = 120_000_000;
    static final long CALM_MICROS = 600_000_000;
    private static final long NEVER = Long.MAX_VALUE;

    private final CoreState state;
    private boolean halted;
    /** The time at which the first auction, or the first period without auctions, ends. */
    private long first = NEVER;

    Phases(CoreState state) {
        this.state = state;
    }

    /** Returns whether the whole market is halted. */
    boolean isHalted() {
        return halted;
    }

    /** Returns the time of the next phase change that needs no command in microseconds, or {@link Long#MAX_VALUE}. */
    long first() {
        return first;
    }

    /** Changes the phase of an instrument by command. Returns the reason for a rejection, or NULL_VAL. */
    RejectReason change(CoreInstrument instrument, Phase to) {
        if (instrument.delisted) {
            return RejectReason.INSTRUMENT_DELISTED;
        }
        if (halted) {
            return RejectReason.MARKET_HALTED;
        }
        if (to == instrument.book.phase()) {
            return RejectReason.INVALID_PHASE;
        }
        move(instrument, to);
        return RejectReason.NULL_VAL;
    }

    /**
     * Changes the phase of an instrument by schedule. While the whole market is halted, only a change to CLOSED takes
     * place at once, and others wait until the market resumes. An instrument that an operator has halted individually
     * stays halted.
     */
    void schedule(CoreInstrument instrument, Phase to) {
        boolean haltedAlone = instrument.book.phase() == Phase.HALTED && instrument.phaseAfterHalt == null;
        if (instrument.delisted || haltedAlone) {
            return;
        }
        if (halted && to != Phase.CLOSED) {
            instrument.phaseAfterHalt = to;
            return;
        }
        instrument.phaseAfterHalt = null;
        if (to != instrument.book.phase()) {
            move(instrument, to);
        }
    }

    /** Halts all instruments that are neither closed nor halted, and returns their number. */
    int halt() {
        int changed = 0;
        halted = true;
        for (int i = 0; i < state.instruments.count(); i++) {
            CoreInstrument instrument = state.instruments.at(i);
            Phase phase = instrument.book.phase();
            if (phase != Phase.CLOSED && phase != Phase.HALTED) {
                move(instrument, Phase.HALTED);
                instrument.phaseAfterHalt = phase;
                changed++;
            }
        }
        return changed;
    }

    /**
     * Moves all instruments to the phase before the halt, or to the phase that has become due since. Returns the number
     * of changed instruments.
     */
    int resume() {
        int changed = 0;
        halted = false;
        for (int i = 0; i < state.instruments.count(); i++) {
            CoreInstrument instrument = state.instruments.at(i);
            Phase due = instrument.phaseAfterHalt;
            instrument.phaseAfterHalt = null;
            if (due != null && due != instrument.book.phase()) {
                move(instrument, due);
                changed++;
            }
        }
        return changed;
    }

    /** Cancels the orders of an instrument and closes it permanently. Returns the number of orders. */
    int delist(CoreInstrument instrument) {
        state.settlement.begin(instrument);
        int orders = instrument.book.cancelAll();
        instrument.phaseAfterHalt = null;
        setTimer(instrument, NEVER);
        if (instrument.book.phase() != Phase.CLOSED) {
            move(instrument, Phase.CLOSED);
        }
        instrument.delisted = true;
        return orders;
    }

    /** Called after every phase change. Starts the timer of a volatility auction. */
    void changed(CoreInstrument instrument, Phase to) {
        if (to == Phase.VOLATILITY_AUCTION) {
            setTimer(instrument, state.numbering.timestamp + AUCTION_MICROS);
        }
    }

    /** Ends the auctions that are due, and allows the price band to start another auction after a while. */
    void runTimers(long now) {
        if (first > now) {
            return;
        }
        for (int i = 0; i < state.instruments.count(); i++) {
            state.store.step();
            CoreInstrument instrument = state.instruments.at(i);
            if (instrument.timer <= now) {
                runTimers(instrument, now);
            }
        }
        first = earliest();
    }

    /** The first timer must be exact. A loaded core computes it afresh, and would apply one tick less otherwise. */
    private void setTimer(CoreInstrument instrument, long time) {
        boolean wasFirst = instrument.timer == first && first != NEVER;
        instrument.timer = time;
        first = wasFirst ? earliest() : Math.min(first, time);
    }

    private long earliest() {
        long earliest = NEVER;
        for (int i = 0; i < state.instruments.count(); i++) {
            earliest = Math.min(earliest, state.instruments.at(i).timer);
        }
        return earliest;
    }

    private void runTimers(CoreInstrument instrument, long now) {
        OrderBook book = instrument.book;
        if (book.phase() == Phase.VOLATILITY_AUCTION) {
            instrument.timer = now + CALM_MICROS;
            state.settlement.begin(instrument);
            book.changePhase(Phase.CONTINUOUS);
            state.contingencies.follow(instrument);
        } else {
            instrument.timer = NEVER;
            book.guard().allowInterruption();
        }
    }

    private void move(CoreInstrument instrument, Phase to) {
        state.settlement.begin(instrument);
        state.settlement.incoming().changePhase();
        instrument.book.changePhase(to);
        state.contingencies.follow(instrument);
    }

    void transfer(Snapshot snapshot) {
        halted = snapshot.flag("halt of the market", halted);
        if (snapshot.isLoading()) {
            first = NEVER;
        }
    }

    /** Registers the timer of an instrument that was loaded. */
    void loaded(CoreInstrument instrument) {
        first = Math.min(first, instrument.timer);
    }
}
