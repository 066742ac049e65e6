package dev.bourse.exchange.core;

import dev.bourse.exchange.matching.OrderBook;
import dev.bourse.exchange.matching.Phase;
import dev.bourse.exchange.protocol.RejectReason;
import dev.bourse.exchange.risk.AuctionDurations;
import dev.bourse.market.snapshot.Snapshot;

/**
 * Changes the phases of instruments: by command, by schedule, for the whole market, and when an auction has run its
 * time. Not thread-safe.
 *
 * <p>A trade outside the price band starts an auction. After the auction, the band only prevents trades for a calm
 * period. With the default {@link AuctionDurations}, an account that moves the price again and again can therefore
 * interrupt an instrument for at most a third of the time, unless it leaves an order beyond the band in each auction
 * for anybody to take.
 */
final class Phases {

    /** In place of the time of a change that waits neither for a random end nor for an extension. */
    static final long AT_ONCE = Long.MIN_VALUE;

    private static final long NEVER = Long.MAX_VALUE;

    private final CoreState state;
    private final MarketOutputs outputs;
    private boolean halted;
    private final DueQueue<Timer> timers = new DueQueue<>();

    /** The key is the time, and the id is the position of the instrument. */
    static final class Timer extends DueQueue.Entry {
        private final CoreInstrument instrument;

        Timer(CoreInstrument instrument) {
            this.instrument = instrument;
            key = NEVER;
        }
    }

    Phases(CoreState state) {
        this.state = state;
        outputs = new MarketOutputs(state.numbering);
    }

    static long micros(int seconds) {
        return seconds * 1_000_000L;
    }

    /** Returns whether the whole market is halted. */
    boolean isHalted() {
        return halted;
    }

    /** Returns the time of the next phase change that needs no command in microseconds, or {@link Long#MAX_VALUE}. */
    long first() {
        return timers.firstKey();
    }

    /**
     * Changes the phase of an instrument by command. Returns the reason for a rejection, or NULL_VAL.
     *
     * @param immediately true if no auction comes between a halt and continuous trading
     */
    RejectReason change(CoreInstrument instrument, Phase to, boolean immediately) {
        if (instrument.delisted) {
            return RejectReason.INSTRUMENT_DELISTED;
        }
        if (halted) {
            return RejectReason.MARKET_HALTED;
        }
        if (to == instrument.book.phase()) {
            return RejectReason.INVALID_PHASE;
        }
        instrument.closesAfterAuction = false;
        instrument.awaitsRandomEnd = false;
        boolean reopens = instrument.book.phase() == Phase.HALTED && !immediately && reopens(instrument, to);
        move(instrument, reopens ? Phase.REOPENING_AUCTION : to);
        return RejectReason.NULL_VAL;
    }

    /**
     * Changes the phase of an instrument by schedule. While the whole market is halted, only a change to CLOSED takes
     * place at once, and others wait until the market resumes. An instrument that an operator has halted individually
     * stays halted.
     *
     * @param due the time of the change in microseconds, or {@link #AT_ONCE}
     */
    void schedule(CoreInstrument instrument, Phase to, long due) {
        boolean haltedAlone = instrument.book.phase() == Phase.HALTED && instrument.phaseAfterHalt == null;
        if (instrument.delisted || haltedAlone) {
            return;
        }
        if (halted && to != Phase.CLOSED) {
            instrument.phaseAfterHalt = to;
            instrument.closesAfterAuction = false;
            return;
        }
        instrument.phaseAfterHalt = null;
        Phase phase = instrument.book.phase();
        if (to == phase) {
            instrument.closesAfterAuction = false;
            instrument.awaitsRandomEnd = false;
        } else if (due == AT_ONCE) {
            move(instrument, to);
        } else if (phase.collects() && !to.collects() && state.randomEnds.after(instrument, due) > due) {
            awaitEnd(instrument, to, state.randomEnds.after(instrument, due));
        } else {
            moveOrExtend(instrument, to);
        }
    }

    /** Halts or resumes the whole market, and reports it. */
    void setHalt(boolean halt, boolean immediately) {
        boolean before = halted;
        int changed = halt == before ? 0 : halt ? halt() : resume(immediately);
        outputs.marketHaltSet(changed, halt, before);
    }

    private void awaitEnd(CoreInstrument instrument, Phase next, long time) {
        instrument.awaitsRandomEnd = true;
        instrument.closesAfterAuction = next == Phase.CLOSED;
        setTimer(instrument, time);
    }

    /** Changes the phase, or goes on with a volatility auction if another auction would end at a far price. */
    private void moveOrExtend(CoreInstrument instrument, Phase to) {
        state.settlement.begin(instrument);
        state.exits.beforePhase(instrument, to);
        if (!state.version.since(3)
                || instrument.book.phase() == Phase.VOLATILITY_AUCTION
                || !instrument.book.needsExtension(to)) {
            move(instrument, to);
            return;
        }
        instrument.closesAfterAuction = to == Phase.CLOSED;
        move(instrument, Phase.VOLATILITY_AUCTION);
        extend(instrument);
    }

    private void extend(CoreInstrument instrument) {
        instrument.extended = true;
        setTimer(instrument, endAfter(instrument, instrument.durations.extensionSeconds()));
    }

    private boolean reopens(CoreInstrument instrument, Phase to) {
        return to == Phase.CONTINUOUS && state.version.since(3) && instrument.durations.reopeningSeconds() > 0;
    }

    /** Returns the time at which an auction of this length ends if it begins now. */
    private long endAfter(CoreInstrument instrument, int seconds) {
        return state.randomEnds.after(instrument, state.numbering.timestamp + micros(seconds));
    }

    /** Halts all instruments that are neither closed nor halted, and returns their number. */
    private int halt() {
        int changed = 0;
        halted = true;
        for (int i = 0; i < state.instruments.count(); i++) {
            CoreInstrument instrument = state.instruments.at(i);
            Phase phase = instrument.book.phase();
            if (phase != Phase.CLOSED && phase != Phase.HALTED) {
                boolean wasOpening = instrument.awaitsRandomEnd && !instrument.closesAfterAuction;
                move(instrument, Phase.HALTED);
                instrument.phaseAfterHalt = wasOpening || phase == Phase.REOPENING_AUCTION ? Phase.CONTINUOUS : phase;
                if (phase == Phase.REOPENING_AUCTION && instrument.closesAfterAuction) {
                    instrument.phaseAfterHalt = Phase.CLOSING_AUCTION;
                }
                changed++;
            }
        }
        return changed;
    }

    /**
     * Moves all instruments to the phase before the halt, or to the phase that has become due since. Returns the number
     * of changed instruments.
     */
    private int resume(boolean immediately) {
        int changed = 0;
        halted = false;
        for (int i = 0; i < state.instruments.count(); i++) {
            CoreInstrument instrument = state.instruments.at(i);
            Phase due = instrument.phaseAfterHalt;
            instrument.phaseAfterHalt = null;
            if (due != null && due != instrument.book.phase()) {
                resume(instrument, due, immediately);
                changed++;
            }
        }
        return changed;
    }

    /** A closing auction whose time has passed gets that of a reopening auction. */
    private void resume(CoreInstrument instrument, Phase due, boolean immediately) {
        boolean closes = instrument.closesAfterAuction;
        moveOrExtend(instrument, !immediately && reopens(instrument, due) ? Phase.REOPENING_AUCTION : due);
        if (closes && due != Phase.VOLATILITY_AUCTION) {
            awaitEnd(instrument, Phase.CLOSED, endAfter(instrument, instrument.durations.reopeningSeconds()));
        }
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

    /** Called after every phase change. Starts the timer of an auction that has no scheduled end. */
    void changed(CoreInstrument instrument, Phase to) {
        instrument.awaitsRandomEnd = false;
        boolean goesOn = to == Phase.VOLATILITY_AUCTION || to == Phase.HALTED;
        instrument.closesAfterAuction &= goesOn;
        instrument.extended &= goesOn;
        if (to == Phase.VOLATILITY_AUCTION) {
            setTimer(instrument, endAfter(instrument, instrument.durations.auctionSeconds()));
        } else if (to == Phase.REOPENING_AUCTION) {
            setTimer(instrument, endAfter(instrument, instrument.durations.reopeningSeconds()));
        }
    }

    /** Ends the auctions that are due, and allows the price band to start another auction after a while. */
    void runTimers(long now) {
        while (timers.firstKey() <= now) {
            state.store.step();
            runTimer(timers.first().instrument, now);
        }
    }

    private void setTimer(CoreInstrument instrument, long time) {
        if (time == NEVER) {
            timers.remove(instrument.timer);
            instrument.timer.key = NEVER;
        } else {
            timers.put(instrument.timer, time);
        }
    }

    private void runTimer(CoreInstrument instrument, long now) {
        OrderBook book = instrument.book;
        Phase next = instrument.closesAfterAuction ? Phase.CLOSED : Phase.CONTINUOUS;
        if (book.phase() == Phase.VOLATILITY_AUCTION) {
            endVolatilityAuction(instrument, next, now);
            return;
        }
        setTimer(instrument, NEVER);
        state.settlement.begin(instrument);
        book.endCalm();
        if (instrument.awaitsRandomEnd || book.phase() == Phase.REOPENING_AUCTION) {
            moveOrExtend(instrument, next);
        } else {
            follow(instrument);
        }
    }

    private void endVolatilityAuction(CoreInstrument instrument, Phase next, long now) {
        state.settlement.begin(instrument);
        state.exits.beforePhase(instrument, next);
        boolean mayExtend = state.version.since(3) && !instrument.extended && !instrument.awaitsRandomEnd;
        if (mayExtend && instrument.book.needsExtension(next)) {
            extend(instrument);
            return;
        }
        setTimer(instrument, now + micros(instrument.durations.calmSeconds()));
        instrument.book.changePhase(next);
        follow(instrument);
    }

    private void move(CoreInstrument instrument, Phase to) {
        state.settlement.begin(instrument);
        state.exits.beforePhase(instrument, to);
        state.settlement.incoming().changePhase();
        instrument.book.changePhase(to);
        follow(instrument);
    }

    private void follow(CoreInstrument instrument) {
        OrderBook book = instrument.book;
        if (state.version.since(3)
                && book.phase() == Phase.CONTINUOUS
                && book.guard().isBlocked()) {
            book.guard().allowInterruption();
        }
        state.contingencies.follow(instrument);
    }

    void transfer(Snapshot snapshot) {
        halted = snapshot.flag("halt of the market", halted);
        while (snapshot.isLoading() && timers.size() > 0) {
            timers.remove(timers.first());
        }
    }

    /** Registers the timer of an instrument that was loaded. */
    void loaded(CoreInstrument instrument) {
        setTimer(instrument, instrument.timer.key);
    }
}
