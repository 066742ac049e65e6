package dev.bourse.gateway.backoffice.market;

import dev.bourse.admin.call.Calls;
import dev.bourse.admin.call.Request;
import dev.bourse.exchange.protocol.DayOverride;
import dev.bourse.gateway.call.ExchangeService;
import dev.bourse.gateway.model.MarketPlan;
import dev.bourse.gateway.model.MarketPlan.Planned;
import dev.bourse.gateway.order.Rejections;
import dev.bourse.platform.api.Api;
import dev.bourse.platform.http.Reply;
import dev.bourse.platform.http.problem.ErrorCode;
import dev.bourse.platform.http.problem.Problem;
import dev.bourse.platform.request.Body;
import dev.bourse.platform.request.Call;
import dev.bourse.platform.request.Field;
import dev.bourse.platform.time.Clock;
import io.vertx.core.Future;
import java.time.DateTimeException;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/** Returns the planned trading days of the market, and changes a day for an operator. */
final class CalendarCalls {
    private static final List<DayOverride> ACTIONS =
            List.of(DayOverride.OPEN, DayOverride.CLOSE, DayOverride.EXTEND, DayOverride.HOLIDAY);
    private static final int MAX_SECONDS = 86_400;

    private final ExchangeService exchange;
    private final Clock clock;

    CalendarCalls(ExchangeService exchange, Clock clock) {
        this.exchange = exchange;
        this.clock = clock;
    }

    void addTo(Calls calls) {
        calls.put(Call.CALENDAR, request -> Future.succeededFuture(Reply.ok(calendar())))
                .put(Call.OVERRIDE_DAY, this::override);
    }

    private Future<Reply> override(Request request) {
        var body = new Body.DayOverride(request.body());
        DayOverride action = body.action().choice(ACTIONS);
        String reason = body.reason().text();
        if (!reason.chars().allMatch(character -> character < 128)) {
            throw body.reason().invalid("ASCII text");
        }
        boolean later = action == DayOverride.EXTEND;
        boolean holiday = action == DayOverride.HOLIDAY;
        rejectUnless(later, body.seconds());
        rejectUnless(holiday, body.date());
        long byMicros = later ? TimeUnit.SECONDS.toMicros(body.seconds().whole(1, MAX_SECONDS)) : 0;
        int date = holiday ? Math.toIntExact(date(body).toEpochDay()) : 0;
        Future<Reply> changed = exchange.reply(
                exchange.commands().overrideDay(action, date, byMicros, reason), answer -> Reply.ok(calendar()));
        return changed.recover(failure -> Future.failedFuture(
                        Rejections.explain(failure, ErrorCode.INVALID_OVERRIDE, "action", brokenRule(action))))
                .recover(failure -> Future.failedFuture(Rejections.explain(
                        failure,
                        ErrorCode.DATE_NOT_SCHEDULED,
                        holiday ? "date" : "action",
                        holiday ? whyNotScheduled(date(body)) : "The market has no trading day to change")));
    }

    private String whyNotScheduled(LocalDate date) {
        return exchange.model().plan().planned().stream()
                .map(Planned::date)
                .min(LocalDate::compareTo)
                .map(first -> date.isBefore(first)
                        ? "The date " + date + " is in the past"
                        : "The date " + date + " is not scheduled yet. Add the holiday to the calendar instead")
                .orElse("The market has no scheduled dates");
    }

    private static String brokenRule(DayOverride action) {
        return switch (action) {
            case OPEN -> "The market is already open";
            case CLOSE -> "The market is already closed";
            case EXTEND -> "There is no remaining close today that can be moved this far before the day ends";
            case HOLIDAY, NULL_VAL -> "There is no upcoming session on this date";
        };
    }

    private static void rejectUnless(boolean belongs, Field field) {
        if (!belongs && field.isPresent()) {
            throw Problem.of(ErrorCode.UNKNOWN_FIELD, "This action does not accept the field " + field.name())
                    .field(field.name());
        }
    }

    private static LocalDate date(Body.DayOverride body) {
        try {
            return LocalDate.parse(body.date().text());
        } catch (DateTimeException invalid) {
            throw body.date().invalid("a date such as 2026-12-24");
        }
    }

    private Api.TradingCalendar calendar() {
        MarketPlan plan = exchange.model().plan();
        Map<LocalDate, List<Planned>> days = plan.planned().stream()
                .collect(Collectors.groupingBy(Planned::date, TreeMap::new, Collectors.toList()));
        return new Api.TradingCalendar()
                .time(TimeUnit.MILLISECONDS.toMicros(clock.millis()))
                .calendar(plan.calendar())
                .date(
                        plan.planned().isEmpty()
                                ? plan.date().toString()
                                : days.keySet().iterator().next().toString())
                .phase(plan.phase())
                .days(days.values().stream().map(CalendarCalls::day).toList());
    }

    private static Api.CalendarDay day(List<Planned> planned) {
        Api.CalendarDay day =
                new Api.CalendarDay().date(planned.getFirst().date().toString());
        List<Api.CalendarDayPhasesItem> phases = new ArrayList<>();
        for (Planned each : planned) {
            if (each.endsDay()) {
                day.end(each.timeMicros());
            } else {
                phases.add(new Api.CalendarDayPhasesItem().phase(each.phase()).time(each.timeMicros()));
            }
        }
        return day.phases(phases);
    }
}
