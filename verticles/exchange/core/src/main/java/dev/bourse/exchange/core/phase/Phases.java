package dev.bourse.exchange.core.phase;

import dev.bourse.exchange.core.order.Exits;
import dev.bourse.exchange.core.order.MassCancels;
import dev.bourse.exchange.core.order.Matching;
import dev.bourse.exchange.core.order.Settlement;
import dev.bourse.exchange.core.output.MarketOutputs;
import dev.bourse.exchange.core.table.CoreInstrument;
import dev.bourse.exchange.core.table.CoreTables;
import dev.bourse.exchange.core.table.Instruments;
import dev.bourse.exchange.core.table.Markets;
import dev.bourse.exchange.core.table.PhaseTimers;
import dev.bourse.exchange.core.table.RandomEnds;
import dev.bourse.exchange.matching.OrderBook;
import dev.bourse.exchange.matching.OrderStore;
import dev.bourse.exchange.matching.Phase;
import dev.bourse.exchange.protocol.RejectReason;
import dev.bourse.exchange.risk.AuctionDurations;
import java.util.concurrent.TimeUnit;

/**
 * Changes the phases of instruments: by command, by schedule, for the whole market, and when an auction has run its
 * time. Not thread-safe.
 *
 * <p>A trade outside the price band starts an auction. After the auction, the band only prevents trades for a calm
 * period. With the default {@link AuctionDurations}, an account that moves the price again and again can therefore
 * interrupt an instrument for at most a third of the time, unless it leaves an order beyond the band in each auction
 * for anybody to take.
 */
public final class Phases {
    /** Passed as the time of a change that must wait neither for a random end nor for an extension. */
    public static final long AT_ONCE = Long.MIN_VALUE;

    private final Instruments instruments;
    private final Markets markets;
    private final RandomEnds randomEnds;
    private final PhaseTimers phaseTimers;
    private final OrderStore store;
    private final Settlement settlement;
    private final Exits exits;
    private final Matching matching;
    private final MassCancels massCancels;

    private final MarketOutputs outputs;

    public Phases(CoreTables tables, Settlement settlement, Exits exits, Matching matching, MassCancels massCancels) {
        this.instruments = tables.instruments;
        this.markets = tables.markets;
        this.randomEnds = tables.randomEnds;
        this.phaseTimers = tables.phaseTimers;
        this.store = tables.store;
        this.settlement = settlement;
        this.exits = exits;
        this.matching = matching;
        this.massCancels = massCancels;
        outputs = new MarketOutputs(tables.numbering);
    }

    /**
     * Changes the phase of an instrument by command. Returns the reason for a rejection, or NULL_VAL.
     *
     * @param immediately true if no auction comes between a halt and continuous trading
     */
    public RejectReason change(CoreInstrument instrument, Phase to, boolean immediately) {
        if (instrument.delisted) {
            return RejectReason.INSTRUMENT_DELISTED;
        }
        if (markets.isHalted()) {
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
        if (markets.isHalted() && to != Phase.CLOSED) {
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
        } else if (phase.collects() && !to.collects() && randomEnds.after(instrument, due) > due) {
            awaitEnd(instrument, to, randomEnds.after(instrument, due));
        } else {
            moveOrExtend(instrument, to);
        }
    }

    /** Halts or resumes the whole market, and reports it. */
    public void setHalt(boolean halt, boolean immediately) {
        boolean before = markets.isHalted();
        int changed = halt == before ? 0 : halt ? halt() : resume(immediately);
        outputs.marketHaltSet(changed, halt, before);
    }

    private void awaitEnd(CoreInstrument instrument, Phase next, long time) {
        instrument.awaitsRandomEnd = true;
        instrument.closesAfterAuction = next == Phase.CLOSED;
        phaseTimers.set(instrument, time);
    }

    /** Changes the phase, or starts a volatility auction instead if the current auction needs an extension. */
    private void moveOrExtend(CoreInstrument instrument, Phase to) {
        OrderBook book = settlement.book(instrument);
        exits.beforePhase(instrument, to);
        if (book.phase() == Phase.VOLATILITY_AUCTION || !book.needsExtension(to)) {
            move(instrument, to);
            return;
        }
        instrument.closesAfterAuction = to == Phase.CLOSED;
        move(instrument, Phase.VOLATILITY_AUCTION);
        extend(instrument);
    }

    private void extend(CoreInstrument instrument) {
        instrument.extended = true;
        phaseTimers.set(instrument, phaseTimers.endAfter(instrument, instrument.durations.extensionSeconds()));
    }

    private boolean reopens(CoreInstrument instrument, Phase to) {
        return to == Phase.CONTINUOUS && instrument.durations.reopeningSeconds() > 0;
    }

    /** Halts all instruments that are neither closed nor halted, and returns their number. */
    private int halt() {
        int changed = 0;
        markets.setHalted(true);
        for (int i = 0; i < instruments.count(); i++) {
            CoreInstrument instrument = instruments.at(i);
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
        markets.setHalted(false);
        for (int i = 0; i < instruments.count(); i++) {
            CoreInstrument instrument = instruments.at(i);
            Phase due = instrument.phaseAfterHalt;
            instrument.phaseAfterHalt = null;
            if (due != null && due != instrument.book.phase()) {
                resume(instrument, due, immediately);
                changed++;
            }
        }
        return changed;
    }

    /**
     * If a closing auction's end has passed during the halt, the auction runs for the duration of a reopening auction.
     */
    private void resume(CoreInstrument instrument, Phase due, boolean immediately) {
        boolean closes = instrument.closesAfterAuction;
        moveOrExtend(instrument, !immediately && reopens(instrument, due) ? Phase.REOPENING_AUCTION : due);
        if (closes && due != Phase.VOLATILITY_AUCTION) {
            awaitEnd(
                    instrument,
                    Phase.CLOSED,
                    phaseTimers.endAfter(instrument, instrument.durations.reopeningSeconds()));
        }
    }

    /** Cancels the orders of an instrument and closes it permanently. Returns the number of orders. */
    public int delist(CoreInstrument instrument) {
        int orders = settlement.book(instrument).cancelAll();
        instrument.phaseAfterHalt = null;
        phaseTimers.set(instrument, PhaseTimers.NEVER);
        if (instrument.book.phase() != Phase.CLOSED) {
            move(instrument, Phase.CLOSED);
        }
        instrument.delisted = true;
        return orders;
    }

    /** Ends the auctions that are due, and allows the price band to start another auction after a while. */
    void runTimers(long now) {
        while (phaseTimers.first() <= now) {
            store.step();
            runTimer(phaseTimers.firstInstrument(), now);
        }
    }

    private void runTimer(CoreInstrument instrument, long now) {
        OrderBook book = instrument.book;
        Phase next = instrument.closesAfterAuction ? Phase.CLOSED : Phase.CONTINUOUS;
        if (book.phase() == Phase.VOLATILITY_AUCTION) {
            endVolatilityAuction(instrument, next, now);
            return;
        }
        phaseTimers.set(instrument, PhaseTimers.NEVER);
        settlement.book(instrument).endCalm();
        if (instrument.awaitsRandomEnd || book.phase() == Phase.REOPENING_AUCTION) {
            moveOrExtend(instrument, next);
        } else {
            follow(instrument);
        }
    }

    private void endVolatilityAuction(CoreInstrument instrument, Phase next, long now) {
        OrderBook book = settlement.book(instrument);
        exits.beforePhase(instrument, next);
        boolean mayExtend = !instrument.extended && !instrument.awaitsRandomEnd;
        if (mayExtend && book.needsExtension(next)) {
            extend(instrument);
            return;
        }
        phaseTimers.set(instrument, now + TimeUnit.SECONDS.toMicros(instrument.durations.calmSeconds()));
        changeAndFollow(instrument, next, /* byPriceBand= */ true);
    }

    private void move(CoreInstrument instrument, Phase to) {
        settlement.book(instrument);
        exits.beforePhase(instrument, to);
        changeAndFollow(instrument, to, /* byPriceBand= */ false);
    }

    /** Overdue orders take part in the auction, but end before the stops that it triggers could trade with them. */
    private void changeAndFollow(CoreInstrument instrument, Phase to, boolean byPriceBand) {
        if (instrument.hasOverdueOrders && !to.collects()) {
            instrument.book.uncrossFor(to);
            massCancels.expireOverdue(instrument);
        }
        instrument.book.changePhase(to, byPriceBand);
        follow(instrument);
    }

    private void follow(CoreInstrument instrument) {
        OrderBook book = instrument.book;
        if (book.phase() == Phase.CONTINUOUS && book.guard().isBlocked()) {
            book.guard().allowInterruption();
        }
        matching.afterMatching(instrument);
    }
}
