package dev.bourse.sandbox.fault.kinds;

import dev.bourse.exchange.state.CorporateAction;
import dev.bourse.gateway.order.CommandOutcome;
import dev.bourse.market.calendar.TradingCalendar;
import dev.bourse.sandbox.fault.FaultSpec;
import dev.bourse.sandbox.fault.FaultTrait;
import dev.bourse.sandbox.fault.TimeJump;
import dev.bourse.sandbox.market.DrivenMarket;
import dev.bourse.simulator.crowd.DayShape;
import java.time.Instant;
import java.time.LocalDate;
import java.time.temporal.ChronoUnit;
import java.util.Optional;

/** The market closes for the fault's duration, and opens on another day. By default, that is the next day. */
abstract class MarketClosure extends ClockFault {
    static final long WEEKEND = 2 * DAY;

    MarketClosure(FaultSpec spec) {
        super(spec.field("duration", "2s").traits(FaultTrait.CLOSES_MARKET, FaultTrait.ON_ORDERS, FaultTrait.BLOCKING));
    }

    /** Whether the fault can use the break between these sessions. */
    boolean suits(DayShape day, DayShape next) {
        return next.open() - day.close() < WEEKEND;
    }

    /** Where the clock stands while the market is closed. */
    long during(DayShape day, DayShape next) {
        return next.open() - (next.open() - day.close()) / 2;
    }

    int sessionsAhead() {
        return DAYS_AHEAD;
    }

    @Override
    public Optional<TimeJump> nextJump(TradingCalendar calendar, long now) {
        DayShape day = DayShape.next(calendar, now);
        for (int session = 1; session < sessionsAhead(); session++) {
            DayShape next = DayShape.next(calendar, day.close());
            if (next.open() > day.close() && suits(day, next)) {
                // An opening auction may end late.
                return Optional.of(new TimeJump(day.open(), day.close(), during(day, next), next.open() + MINUTE));
            }
            day = next;
        }
        return Optional.empty();
    }

    /** Schedules a corporate action for the date on which the market opens again. False if it is rejected. */
    static boolean schedule(DrivenMarket market, String symbol, TimeJump jump, CorporateAction.Terms terms) {
        int instrument = market.instrument(symbol);
        LocalDate exDate = market.blueprint().calendar().dateOf(Instant.EPOCH.plus(jump.after(), ChronoUnit.MICROS));
        int command = market.writer().scheduleAction(0, instrument, Math.toIntExact(exDate.toEpochDay()), terms);
        return CommandOutcome.of(market.send(command), 0).rejection().isEmpty();
    }
}
