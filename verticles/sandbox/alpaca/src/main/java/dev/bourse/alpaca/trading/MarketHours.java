package dev.bourse.alpaca.trading;

import dev.bourse.alpaca.protocol.AlpacaError;
import dev.bourse.alpaca.protocol.AlpacaFields;
import dev.bourse.alpaca.protocol.AlpacaRequest;
import dev.bourse.alpaca.protocol.AlpacaValues;
import dev.bourse.alpaca.protocol.CallTable.Action;
import dev.bourse.dialect.TradingVenue;
import dev.bourse.market.calendar.Interval;
import io.vertx.core.json.JsonObject;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** The clock and the calendar, by the market's time. */
final class MarketHours {
    static final ZoneId NEW_YORK = ZoneId.of("America/New_York");

    /** A calendar that does not open for longer than this is of no use to a program. */
    private static final int MAX_CLOSED_DAYS = 400;

    /** The first date of Alpaca's calendar, and the years that it looks ahead. */
    private static final LocalDate FIRST_DATE = LocalDate.EPOCH;

    private static final int YEARS_AHEAD = 4;
    /** Without a start, Alpaca lists all dates since 1970. Those of these years are what programs look at. */
    private static final int YEARS_BACK = 10;

    private final TradingVenue venue;

    MarketHours(TradingVenue venue) {
        this.venue = venue;
    }

    Instant now() {
        return AlpacaValues.instant(venue.marketMicros());
    }

    /** The session that is open at a time, or else the next one. */
    Interval session(Instant time) {
        return firstSession(time, session -> session.end().isAfter(time));
    }

    /** The session of the date to which a time belongs, which may be over. */
    Optional<Interval> sessionOfDay(Instant time) {
        return venue.session(venue.calendar().dateOf(time));
    }

    boolean isOpen() {
        return session(now()).contains(now());
    }

    JsonObject clock() {
        Instant now = now();
        return JsonObject.of(
                "timestamp", local(now),
                "is_open", session(now).contains(now),
                "next_open",
                        local(firstSession(now, session -> session.start().isAfter(now))
                                .start()),
                "next_close", local(session(now).end()));
    }

    Action calendar(AlpacaRequest request) {
        AlpacaFields query = request.query();
        LocalDate today = venue.calendar().dateOf(now());
        boolean bySettlement =
                query.choice("date_type", "TRADING", "SETTLEMENT").orElse("").equals("SETTLEMENT");
        LocalDate start = query.date("start").orElse(today.minusYears(YEARS_BACK));
        LocalDate end = query.date("end").orElse(LocalDate.MAX);
        if (start.isAfter(end)) {
            throw AlpacaError.of(400, "start must not be after end, " + end + ", but is " + start);
        }
        // The trades of a date can settle more than a week later.
        LocalDate first = Collections.max(List.of(FIRST_DATE, start.minusWeeks(2)));
        List<JsonObject> days = new ArrayList<>();
        LocalDate trading = first;
        Optional<Interval> session = Optional.empty();
        for (LocalDate date = first;
                date.isBefore(today.plusYears(YEARS_AHEAD)) && !trading.isAfter(end);
                date = date.plusDays(1)) {
            Optional<Interval> next = venue.session(date);
            if (next.isPresent()) {
                LocalDate asked = bySettlement ? date : trading;
                if (session.isPresent() && !asked.isBefore(start) && !asked.isAfter(end)) {
                    days.add(day(trading, session.get(), date));
                }
                trading = date;
                session = next;
            }
        }
        return Action.answering(days);
    }

    private JsonObject day(LocalDate date, Interval session, LocalDate settlement) {
        String open = timeOfDay(date, session.start());
        String close = timeOfDay(date, session.end());
        return JsonObject.of(
                "date", date.toString(),
                "open", open,
                "close", close,
                "session_open", open.replace(":", ""),
                "session_close", close.replace(":", ""),
                "settlement_date", settlement.toString());
    }

    /** Clients join it with the date, so it cannot be on another one. */
    private String timeOfDay(LocalDate date, Instant time) {
        LocalDateTime local = LocalDateTime.ofInstant(time, venue.calendar().zone());
        int side = local.toLocalDate().compareTo(date);
        return side < 0
                ? "00:00"
                : side > 0
                        ? "23:59"
                        : local.toLocalTime().truncatedTo(ChronoUnit.MINUTES).toString();
    }

    private Interval firstSession(Instant from, Predicate<Interval> wanted) {
        return Stream.iterate(venue.calendar().dateOf(from), date -> date.plusDays(1))
                .limit(MAX_CLOSED_DAYS)
                .flatMap(date -> venue.session(date).filter(wanted).stream())
                .findFirst()
                .orElse(new Interval(
                        from.plus(MAX_CLOSED_DAYS, ChronoUnit.DAYS), from.plus(MAX_CLOSED_DAYS, ChronoUnit.DAYS)));
    }

    private static String local(Instant time) {
        return DateTimeFormatter.ISO_OFFSET_DATE_TIME.format(time.atZone(NEW_YORK));
    }
}
