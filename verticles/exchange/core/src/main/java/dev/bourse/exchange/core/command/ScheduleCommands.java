package dev.bourse.exchange.core.command;

import dev.bourse.exchange.core.output.MarketOutputs;
import dev.bourse.exchange.core.phase.Phases;
import dev.bourse.exchange.core.phase.Timers;
import dev.bourse.exchange.core.phase.TradingDays;
import dev.bourse.exchange.core.sequence.CommandSubject;
import dev.bourse.exchange.core.table.CoreTables;
import dev.bourse.exchange.core.table.Market;
import dev.bourse.exchange.core.table.Markets;
import dev.bourse.exchange.core.table.Schedule;
import dev.bourse.exchange.matching.Phase;
import dev.bourse.exchange.protocol.DayOverride;
import dev.bourse.exchange.protocol.Flag;
import dev.bourse.exchange.protocol.OverrideDayDecoder;
import dev.bourse.exchange.protocol.RejectReason;
import dev.bourse.exchange.protocol.ScheduleTransitionDecoder;
import dev.bourse.exchange.protocol.SetCalendarDecoder;

/**
 * Executes commands that schedule the transitions of a market, and those with which an operator changes a trading day.
 * Each method returns the reason for a rejection, or NULL_VAL. Not thread-safe.
 */
public final class ScheduleCommands {
    private final Markets markets;
    private final TradingDays days;
    private final Timers timers;

    private final MarketOutputs outputs;

    public ScheduleCommands(CoreTables tables, TradingDays days, Timers timers) {
        this.markets = tables.markets;
        this.days = days;
        this.timers = timers;
        outputs = new MarketOutputs(tables.numbering);
    }

    RejectReason setCalendar(SetCalendarDecoder command, CommandSubject subject) {
        subject.set(0, 0, 0);
        int id = command.marketId();
        if (id < 0 || id > Markets.MAX_ID) {
            return RejectReason.INVALID_MARKET;
        }
        markets.createUpTo(id);
        Market market = markets.at(id);
        if (command.calendarId() == market.calendarId) {
            return RejectReason.CALENDAR_IN_USE;
        }
        market.calendarId = command.calendarId();
        market.calendar = command.name();
        market.plannedUntil = Market.NEVER;
        market.schedule.clear();
        markets.scheduleChanged();
        outputs.calendarSet(market);
        return RejectReason.NULL_VAL;
    }

    RejectReason schedule(ScheduleTransitionDecoder command, CommandSubject subject) {
        subject.set(0, 0, 0);
        int id = command.marketId();
        if (id < 0 || id >= markets.count()) {
            return RejectReason.INVALID_MARKET;
        }
        if (command.phaseRaw() > Phase.CLOSED.code() || command.endsDayRaw() > Flag.YES.value()) {
            return RejectReason.MALFORMED;
        }
        Market market = markets.at(id);
        if (command.time() <= market.plannedUntil) {
            return RejectReason.TRANSITION_NOT_LATER;
        }
        if (market.schedule.size() == Schedule.MAX_SIZE) {
            return RejectReason.SCHEDULE_FULL;
        }
        market.plannedUntil = command.time();
        market.schedule.add(
                command.time(), Phase.of(command.phaseRaw()), command.date(), command.endsDay() == Flag.YES);
        markets.scheduleChanged();
        outputs.scheduled(market, market.schedule.size() - 1);
        timers.runMarkets();
        return RejectReason.NULL_VAL;
    }

    RejectReason override(OverrideDayDecoder command, CommandSubject subject) {
        subject.set(0, 0, 0);
        int id = command.marketId();
        if (id < 0 || id >= markets.count()) {
            return RejectReason.INVALID_MARKET;
        }
        if (command.actionRaw() > DayOverride.HOLIDAY.value()) {
            return RejectReason.MALFORMED;
        }
        Market market = markets.at(id);
        DayOverride action = command.action();
        int date = action == DayOverride.HOLIDAY ? command.date() : market.today();
        int end = end(market, date);
        RejectReason reason = checkOverride(market, action, date, end, command.by());
        if (reason == RejectReason.NULL_VAL) {
            change(market.schedule, action, date, end, command.by());
            markets.scheduleChanged();
            outputs.overridden(market, action, date, command);
            if (action == DayOverride.OPEN || action == DayOverride.CLOSE) {
                days.enter(market, action == DayOverride.OPEN ? Phase.CONTINUOUS : Phase.CLOSED, Phases.AT_ONCE);
            }
        }
        return reason;
    }

    private RejectReason checkOverride(Market market, DayOverride action, int date, int end, long by) {
        Schedule schedule = market.schedule;
        if (end < 0) {
            return RejectReason.DATE_NOT_SCHEDULED;
        }
        boolean allowed = switch (action) {
            case OPEN -> market.phase != Phase.CONTINUOUS;
            case CLOSE -> market.phase != Phase.CLOSED;
            case EXTEND ->
                by > 0 && end > 0 && schedule.time(end) - schedule.time(end - 1) > by && isOpen(market, date);
            case HOLIDAY -> end > 0 && schedule.date(end - 1) == date && !isOpen(market, date);
            case NULL_VAL -> false;
        };
        return allowed ? RejectReason.NULL_VAL : RejectReason.INVALID_OVERRIDE;
    }

    /** Changes the scheduled transitions of a date. Its day ends with the transition at index {@code end}. */
    private static void change(Schedule schedule, DayOverride action, int date, int end, long by) {
        for (int i = end - 1; i >= 0 && schedule.date(i) == date; i--) {
            Phase phase = schedule.phase(i);
            boolean closes = phase == Phase.CLOSING_AUCTION || phase == Phase.CLOSED;
            if (action == DayOverride.EXTEND) {
                schedule.move(i, closes ? by : 0);
            } else if (action != DayOverride.OPEN || !closes) {
                schedule.remove(i);
            }
        }
    }

    private static int end(Market market, int date) {
        for (int i = 0; i < market.schedule.size(); i++) {
            if (market.schedule.date(i) == date && market.schedule.endsDay(i)) {
                return i;
            }
        }
        return -1;
    }

    private static boolean isOpen(Market market, int date) {
        return market.phase != Phase.CLOSED && market.today() == date;
    }
}
