package dev.bourse.chaos;

import dev.bourse.exchange.core.PlannedMarket;
import dev.bourse.exchange.message.CommandWriter;
import dev.bourse.exchange.protocol.CalendarSetDecoder;
import dev.bourse.exchange.protocol.Flag;
import dev.bourse.exchange.protocol.MessageHeaderDecoder;
import dev.bourse.exchange.protocol.MessageHeaderEncoder;
import dev.bourse.exchange.protocol.Phase;
import dev.bourse.exchange.protocol.RejectedDecoder;
import dev.bourse.exchange.protocol.ScheduleTransitionDecoder;
import dev.bourse.exchange.protocol.SetCalendarDecoder;
import dev.bourse.exchange.protocol.TimelineBeganDecoder;
import dev.bourse.exchange.protocol.TransitionScheduledDecoder;
import dev.bourse.exchange.protocol.VersionOfferedDecoder;
import dev.bourse.exchange.schedule.SchedulePlanner;
import dev.bourse.exchange.session.Messages;
import dev.bourse.market.calendar.TradingCalendar;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Recreates the commands by which the nodes begin a timeline and plan their trading days. No client sends these
 * commands, so they are derived from the outputs. One thread.
 */
final class CalendarCommands {
    private static final int MARKET = 0;

    private final Map<Long, byte[]> commands = new HashMap<>();
    private final UnsafeBuffer buffer = new UnsafeBuffer(new byte[CommandWriter.LONGEST]);
    private final CommandWriter writer = new CommandWriter(buffer);
    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final CalendarSetDecoder calendarSet = new CalendarSetDecoder();
    private final TransitionScheduledDecoder scheduled = new TransitionScheduledDecoder();
    private final RejectedDecoder rejection = new RejectedDecoder();

    /** Handles an output. Outputs of other commands are ignored. */
    void onOutput(DirectBuffer output, int offset) {
        header.wrap(output, offset);
        switch (header.templateId()) {
            case CalendarSetDecoder.TEMPLATE_ID -> {
                calendarSet.wrapAndApplyHeader(output, offset, header);
                setCalendar(calendarSet.commandNumber(), calendarSet.correlationId());
            }
            case TransitionScheduledDecoder.TEMPLATE_ID -> {
                scheduled.wrapAndApplyHeader(output, offset, header);
                schedule(
                        scheduled.commandNumber(),
                        scheduled.correlationId(),
                        scheduled.time(),
                        scheduled.phase(),
                        scheduled.date(),
                        scheduled.endsDay() == Flag.YES);
            }
            case TimelineBeganDecoder.TEMPLATE_ID -> {
                TimelineBeganDecoder began = new TimelineBeganDecoder().wrapAndApplyHeader(output, offset, header);
                int length = writer.beginTimeline(0, began.number(), began.timelineId());
                new MessageHeaderEncoder().wrap(buffer, 0).version(header.version());
                commands.put(began.commandNumber(), Arrays.copyOf(buffer.byteArray(), length));
            }
            case VersionOfferedDecoder.TEMPLATE_ID -> {
                VersionOfferedDecoder offer = new VersionOfferedDecoder().wrapAndApplyHeader(output, offset, header);
                int length = writer.offerVersion(0, offer.node(), ExchangeRun.NODES, offer.offered());
                commands.put(offer.commandNumber(), Arrays.copyOf(buffer.byteArray(), length));
            }
            case RejectedDecoder.TEMPLATE_ID -> {
                rejection.wrapAndApplyHeader(output, offset, header);
                rejected(rejection.commandTemplateId());
            }
            default -> {}
        }
    }

    /**
     * Only the command that sets the auctions' secret has no output. A client replaces the secret before it affects a
     * hash of the state.
     */
    void withoutOutput(long number) {
        commands.put(number, Arrays.copyOf(buffer.byteArray(), writer.seedAuctions(0, 1, 1)));
    }

    /** Returns a command that no client sent. If it is not a calendar command, it is a timer tick, as at midnight. */
    byte[] command(long number) {
        return commands.computeIfAbsent(number, timer -> Arrays.copyOf(buffer.byteArray(), writer.tick(0)));
    }

    /** A new leader repeats the planning. The exchange rejects the commands that it has already applied. */
    private void rejected(int template) {
        if (template == SetCalendarDecoder.TEMPLATE_ID) {
            setCalendar(rejection.commandNumber(), rejection.correlationId());
        } else if (template == ScheduleTransitionDecoder.TEMPLATE_ID) {
            schedule(rejection.commandNumber(), rejection.correlationId(), Long.MIN_VALUE, Phase.CLOSED, 0, false);
        }
    }

    private void setCalendar(long number, long correlationId) {
        SchedulePlanner planner = new SchedulePlanner(TradingCalendar.of(TradingCalendar.CONTINUOUS));
        byte[] command = planner.missing(new PlannedMarket(MARKET, 0, PlannedMarket.NEVER), 0)
                .getFirst();
        new UnsafeBuffer(command).putLong(Messages.HEADER, correlationId);
        commands.put(number, command);
    }

    private void schedule(long number, long correlationId, long time, Phase phase, int date, boolean endsDay) {
        int length = writer.scheduleTransition(correlationId, MARKET, time, phase, date, endsDay);
        commands.put(number, Arrays.copyOf(buffer.byteArray(), length));
    }
}
