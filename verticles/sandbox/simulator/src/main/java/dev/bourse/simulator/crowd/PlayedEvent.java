package dev.bourse.simulator.crowd;

import dev.bourse.exchange.protocol.Phase;
import dev.bourse.simulator.FlowCommands;
import dev.bourse.simulator.Headline;
import dev.bourse.simulator.OrderFlow;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** Makes an event of the scenario happen. A crowd that joins in the middle of one plays the remainder. */
final class PlayedEvent extends ActorQueue.Actor {
    private static final long STEP = TimeUnit.SECONDS.toMicros(1);
    /** The share of a squeeze's rise that is lost again. */
    private static final double RELAPSE = 2.0 / 3;

    private final ScenarioEvent event;
    private final List<StockCrowd> stocks;
    private final Economy economy;
    private final long begin;
    private final long length;
    /** The time up to which the event has been played. */
    private long played;

    PlayedEvent(ScenarioEvent event, List<StockCrowd> stocks, Economy economy, long origin) {
        this.event = event;
        this.stocks = stocks;
        this.economy = economy;
        begin = event.begin(economy.calendar(), origin);
        length = TimeUnit.MICROSECONDS.convert(event.length());
    }

    /** The time of its first action for a crowd that joins now. */
    long first(long now) {
        played = Math.max(begin, now);
        if (now <= begin) {
            return begin;
        }
        if (event.kind() == ScenarioEvent.Kind.HALT) {
            // A halt that an earlier crowd began must end, even if that is overdue.
            boolean halted = stocks.stream().allMatch(each -> each.venue.phase == Phase.HALTED);
            return halted && now < begin + length + TimeUnit.DAYS.toMicros(1) ? begin + length : OrderFlow.NEVER;
        }
        return now < end() ? now : OrderFlow.NEVER;
    }

    private long end() {
        return begin + (event.kind() == ScenarioEvent.Kind.SQUEEZE ? 2 * length : length);
    }

    @Override
    long act(long now, FlowCommands commands) {
        economy.advanceTo(now);
        boolean begins = played == begin;
        long next = switch (event.kind()) {
            case CRASH, SQUEEZE -> push(now, commands);
            case HALT -> begins ? halt(commands) : resume(now, commands);
            case NEWS, EARNINGS -> {
                stocks.forEach(each -> each.shock(now, commands, event.percent() / 100, Earnings.PROVOKED_ORDERS));
                yield OrderFlow.NEVER;
            }
        };
        played = Math.max(now, begin + 1);
        if (begins) {
            List<String> symbols = event.symbols().isEmpty()
                    ? List.of()
                    : stocks.stream().map(each -> each.stock.symbol()).toList();
            commands.publish(new Headline(now, symbols, event.headline().isEmpty() ? usualText() : event.headline()));
        }
        return next;
    }

    private long push(long now, FlowCommands commands) {
        double share = StrictMath.exp(course(now) - course(played == begin + 1 ? begin : played)) - 1;
        int side = event.kind() == ScenarioEvent.Kind.SQUEEZE && now < begin + length ? 1 : -1;
        for (StockCrowd each : stocks) {
            each.force(side, Math.min(end(), now + 2 * STEP));
            each.shock(now, commands, share, 1);
        }
        return now < end() ? Math.min(end(), now + STEP) : OrderFlow.NEVER;
    }

    /** The logarithm of the factor by which the event has changed prices up to a time. */
    private double course(long time) {
        double progress = (double) (Math.min(time, end()) - begin) / length;
        return event.kind() == ScenarioEvent.Kind.CRASH
                ? progress * StrictMath.log(1 - event.percent() / 100)
                : (progress <= 1 ? progress : 1 - RELAPSE * (progress - 1)) * StrictMath.log(1 + event.percent() / 100);
    }

    private long halt(FlowCommands commands) {
        stocks.forEach(each -> commands.send(commands.writer().changePhase(0, each.venue.id, Phase.HALTED)));
        return end();
    }

    /** The exchange's schedule skips a halted stock, so this resumes it in the calendar's current phase. */
    private long resume(long now, FlowCommands commands) {
        Instant time = Instant.EPOCH.plus(now, ChronoUnit.MICROS);
        Phase due = Phase.valueOf(economy.calendar().at(time).phase().name());
        for (StockCrowd each : stocks) {
            if (each.venue.phase == Phase.HALTED) {
                commands.send(commands.writer().changePhase(0, each.venue.id, due));
            }
        }
        return OrderFlow.NEVER;
    }

    private String usualText() {
        String subject = event.symbols().size() == 1
                ? stocks.getFirst().stock.name()
                : event.symbols().isEmpty() ? "The market" : "A group of stocks";
        return switch (event.kind()) {
            case CRASH -> subject + " is hit by heavy selling";
            case SQUEEZE -> subject + " soars as short sellers have to buy";
            case HALT -> subject + " is halted";
            case NEWS -> subject + " moves on " + (event.percent() < 0 ? "bad" : "good") + " news";
            case EARNINGS -> Earnings.headline(subject, event.percent());
        };
    }
}
