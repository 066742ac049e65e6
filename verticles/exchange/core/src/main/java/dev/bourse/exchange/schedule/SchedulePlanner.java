package dev.bourse.exchange.schedule;

import dev.bourse.exchange.core.PlannedMarket;
import dev.bourse.exchange.message.CommandWriter;
import dev.bourse.exchange.protocol.Phase;
import dev.bourse.market.calendar.DayPhase;
import dev.bourse.market.calendar.TradingCalendar;
import dev.bourse.market.calendar.Transition;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.ToIntFunction;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Compares the schedule of a market with its calendar, and returns the commands that are missing. The planner converts
 * time zones, so the log has times in UTC only. It is safe to send a command twice, because the core ignores
 * transitions that are not later than the planned ones. Not thread-safe.
 */
public final class SchedulePlanner {
    /** How far ahead a market is scheduled. */
    public static final Duration AHEAD = Duration.ofDays(30);

    private static final Duration MIN_AHEAD = AHEAD.minusDays(1);
    private static final int MAX_NAME_LENGTH = 32;

    private final TradingCalendar calendar;
    private final long calendarId;
    private final UnsafeBuffer buffer = new UnsafeBuffer(new byte[CommandWriter.LONGEST]);
    private final CommandWriter writer = new CommandWriter(buffer);
    private long correlationId;

    /** Creates a planner for markets with this calendar. */
    public SchedulePlanner(TradingCalendar calendar) {
        this.calendar = calendar;
        calendarId = id(calendar);
    }

    /** Returns the missing commands at a time of the log, in microseconds. The list is empty most of the time. */
    public List<byte[]> missing(PlannedMarket market, long nowMicros) {
        List<byte[]> commands = new ArrayList<>();
        Instant now = Instant.EPOCH.plus(nowMicros, ChronoUnit.MICROS);
        boolean isOther = market.calendarId() != calendarId;
        boolean isNew = isOther || market.plannedUntil() == PlannedMarket.NEVER;
        if (isOther) {
            String name = calendar.name();
            String shown = name.substring(0, Math.min(name.length(), MAX_NAME_LENGTH));
            commands.add(command(w -> w.setCalendar(++correlationId, market.id(), calendarId, shown)));
        }
        Instant from = isNew ? now : Instant.EPOCH.plus(market.plannedUntil(), ChronoUnit.MICROS);
        if (isNew) {
            Transition active = calendar.at(now);
            commands.add(schedule(market, new Transition(active.time(), active.phase(), calendar.dateOf(now), false)));
        }
        if (isNew || from.isBefore(now.plus(MIN_AHEAD))) {
            calendar.between(from, now.plus(AHEAD)).forEach(each -> commands.add(schedule(market, each)));
        }
        return commands;
    }

    private byte[] schedule(PlannedMarket market, Transition transition) {
        return command(w -> w.scheduleTransition(
                ++correlationId,
                market.id(),
                ChronoUnit.MICROS.between(Instant.EPOCH, transition.time()),
                phase(transition.phase()),
                Math.toIntExact(transition.date().toEpochDay()),
                transition.endsDay()));
    }

    private byte[] command(ToIntFunction<CommandWriter> write) {
        return Arrays.copyOf(buffer.byteArray(), write.applyAsInt(writer));
    }

    private static Phase phase(DayPhase phase) {
        return switch (phase) {
            case PRE_OPEN -> Phase.PRE_OPEN;
            case OPENING_AUCTION -> Phase.OPENING_AUCTION;
            case CONTINUOUS -> Phase.CONTINUOUS;
            case CLOSING_AUCTION -> Phase.CLOSING_AUCTION;
            case CLOSED -> Phase.CLOSED;
        };
    }

    /** Returns an FNV-1a hash that is equal for equal calendars on all machines, and never 0. */
    private static long id(TradingCalendar calendar) {
        long hash = 0xcbf29ce484222325L;
        for (char character : calendar.toString().toCharArray()) {
            hash = (hash ^ character) * 0x100000001b3L;
        }
        return hash == 0 ? 1 : hash;
    }
}
