package dev.bourse.exchange.core.phase;

import dev.bourse.exchange.core.action.CorporateActions;
import dev.bourse.exchange.core.order.MassCancels;
import dev.bourse.exchange.core.order.Settlement;
import dev.bourse.exchange.core.output.MarginOutputs;
import dev.bourse.exchange.core.output.MarketOutputs;
import dev.bourse.exchange.core.table.CoreInstrument;
import dev.bourse.exchange.core.table.CoreTables;
import dev.bourse.exchange.core.table.Instruments;
import dev.bourse.exchange.core.table.Market;
import dev.bourse.exchange.core.table.Markets;
import dev.bourse.exchange.core.table.Schedule;
import dev.bourse.exchange.matching.OrderStore;
import dev.bourse.exchange.matching.Phase;

/** Opens and closes the instruments of a market by its schedule, and ends its trading days. Not thread-safe. */
public final class TradingDays {
    private final Instruments instruments;
    private final Markets markets;
    private final OrderStore store;
    private final MarginOutputs marginOutputs;
    private final Settlement settlement;
    private final MassCancels massCancels;
    private final CorporateActions actions;
    private final Phases phases;
    private final CircuitBreaker breaker;

    private final MarketOutputs outputs;

    public TradingDays(
            CoreTables tables,
            MarginOutputs marginOutputs,
            Settlement settlement,
            MassCancels massCancels,
            CorporateActions actions,
            Phases phases,
            CircuitBreaker breaker) {
        this.instruments = tables.instruments;
        this.markets = tables.markets;
        this.store = tables.store;
        this.marginOutputs = marginOutputs;
        this.settlement = settlement;
        this.massCancels = massCancels;
        this.actions = actions;
        this.phases = phases;
        this.breaker = breaker;
        outputs = new MarketOutputs(tables.numbering);
    }

    /** Runs the transitions that are scheduled for a time in microseconds. */
    void runTransitions(long time) {
        for (int id = 0; id < markets.count(); id++) {
            Market market = markets.at(id);
            store.step();
            if (market.schedule.size() > 0 && market.schedule.time(0) == time) {
                runTransition(market);
            }
        }
        markets.scheduleChanged();
    }

    /** Ends the trading day of all markets. */
    public void endDays() {
        for (int id = 0; id < markets.count(); id++) {
            endDay(markets.at(id));
        }
    }

    private void runTransition(Market market) {
        Schedule schedule = market.schedule;
        Phase phase = schedule.phase(0);
        boolean lastOfDate = schedule.endsDay(0);
        boolean ends = lastOfDate && market.opened;
        long due = ends ? Phases.AT_ONCE : schedule.time(0);
        market.date = schedule.date(0);
        // Also needed here, because the previous date has no end transition if the calendar was changed.
        actions.beginDate(market.id, market.date);
        outputs.transitioned(market, 0);
        schedule.remove(0);
        enter(market, phase, due, ends);
        if (ends) {
            endDay(market);
        }
        if (lastOfDate) {
            actions.beginDate(market.id, market.date + 1);
        }
    }

    private void endDay(Market market) {
        for (int i = 0; i < instruments.count(); i++) {
            CoreInstrument instrument = instruments.at(i);
            if (instrument.marketId == market.id && instrument.closesAfterAuction) {
                phases.schedule(instrument, Phase.CLOSED, Phases.AT_ONCE);
            }
        }
        outputs.dayEnded(market, massCancels.endDay(market.id));
        breaker.endDay(market.id);
        market.opened = false;
        for (int i = 0; i < instruments.count(); i++) {
            CoreInstrument instrument = instruments.at(i);
            if (instrument.marketId == market.id) {
                instrument.trades.endDay(settlement.lastMatch());
                instrument.mark.endDay();
                marginOutputs.marked(instrument);
                beginDayIfOpen(market, instrument);
            }

            if (instrument.marketId == market.id && instrument.book.phase() != Phase.CLOSED) {
                market.opened = true;
            }
        }
    }

    /** Moves a market and its instruments to a phase. The time is passed to {@link Phases#schedule}. */
    public void enter(Market market, Phase phase, long due) {
        enter(market, phase, due, /* endsDay= */ false);
    }

    /** A day can end at the moment at which the next one opens. The orders for that one must outlast this end. */
    private void enter(Market market, Phase phase, long due, boolean endsDay) {
        market.phase = phase;
        for (int i = 0; i < instruments.count(); i++) {
            CoreInstrument instrument = instruments.at(i);
            if (instrument.marketId == market.id) {
                long firstOfNextDay = instrument.book.firstOfNextDay();
                phases.schedule(instrument, phase, due);
                if (endsDay) {
                    instrument.book.setFirstOfNextDay(firstOfNextDay);
                } else {
                    beginDayIfOpen(market, instrument);
                }
            }
        }
    }

    /** The day for which orders were queued has come, also for an instrument that stays halted. */
    private static void beginDayIfOpen(Market market, CoreInstrument instrument) {
        if (market.phase != Phase.CLOSED && instrument.book.phase() != Phase.CLOSED) {
            instrument.book.setFirstOfNextDay(0);
        }
    }
}
