package dev.bourse.dialect;

import dev.bourse.gateway.model.MarketPlan;
import dev.bourse.market.calendar.Interval;
import dev.bourse.market.calendar.TradingDay;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** Finds the hours of a date. Operators can change the coming days, so there the exchange's plan counts. */
final class TradingSessions {
    private TradingSessions() {}

    private record Start(Instant time, boolean trades, boolean closes) {
        static Start of(Instant time, Enum<?> phase) {
            return new Start(
                    time, phase.name().equals("CONTINUOUS"), phase.name().equals("CLOSED"));
        }
    }

    /** From the first continuous trading of a day to its close. Empty if the market does not open. */
    static Optional<Interval> of(TradingDay day, MarketPlan plan, long nowMicros) {
        Instant now = instant(nowMicros);
        Interval bounds = day.bounds();
        boolean isPlanned = bounds.end().isAfter(now)
                && plan.planned().stream()
                        .anyMatch(each -> !instant(each.timeMicros()).isBefore(bounds.end()));
        List<Start> starts = day.transitions().stream()
                .filter(each -> !isPlanned || !each.time().isAfter(now))
                .map(each -> Start.of(each.time(), each.phase()))
                .collect(Collectors.toCollection(ArrayList::new));
        if (isPlanned) {
            Start present = Start.of(now, plan.phase());
            if (bounds.contains(now) && (present.trades || (!starts.isEmpty() && !starts.getLast().closes))) {
                starts.add(present);
            }
            plan.planned().stream()
                    .map(each -> Start.of(instant(each.timeMicros()), each.phase()))
                    .filter(each -> bounds.contains(each.time))
                    .forEach(starts::add);
        }
        return starts.stream()
                .filter(Start::trades)
                .findFirst()
                .map(open -> new Interval(open.time, starts.getLast().closes ? starts.getLast().time : bounds.end()));
    }

    private static Instant instant(long micros) {
        return Instant.EPOCH.plus(micros, ChronoUnit.MICROS);
    }
}
