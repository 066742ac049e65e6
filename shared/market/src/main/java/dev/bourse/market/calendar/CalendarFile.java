package dev.bourse.market.calendar;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.time.DateTimeException;
import java.time.DayOfWeek;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Parses a calendar file. Each line has a keyword and its value, and {@code #} starts a comment. Use one instance for
 * one file.
 */
final class CalendarFile {
    private static final String MIDNIGHT = "24:00";

    private final String name;
    private final List<String> lines = new ArrayList<>();
    private final Set<DayOfWeek> days = EnumSet.noneOf(DayOfWeek.class);
    private final List<String> sessions = new ArrayList<>();
    private final Map<LocalDate, SpecialDay> specialDays = new HashMap<>();
    private @Nullable ZoneId zone;
    private boolean nyse;
    /** The minute at which the day ends, 0 until it is known. */
    private int dayEnd;

    private String preOpen = "";
    private int openingAuction;
    private int closingAuction;

    private CalendarFile(String name) {
        this.name = name;
    }

    static TradingCalendar builtIn(String name) {
        try (InputStream in = TradingCalendar.class.getResourceAsStream("/calendar/" + name + ".calendar")) {
            if (in == null) {
                throw new IllegalStateException("the calendar " + name + " is not in the jar");
            }
            return parse(name, new String(in.readAllBytes(), StandardCharsets.UTF_8));
        } catch (IOException failed) {
            throw new IllegalStateException("the calendar " + name + " cannot be read", failed);
        }
    }

    /**
     * @throws IllegalArgumentException if the text is not a calendar. The message names the file, the line and what is
     *     allowed
     */
    static TradingCalendar parse(String name, String text) {
        CalendarFile file = new CalendarFile(name);
        int number = 0;
        for (String line : text.lines().toList()) {
            number++;
            String content = line.replaceFirst("#.*", "").strip();
            if (!content.isEmpty()) {
                String[] parts = content.split("\\s+", 2);
                try {
                    file.set(parts[0], parts.length == 1 ? "" : parts[1]);
                } catch (DateTimeException | IllegalArgumentException notAllowed) {
                    throw new IllegalArgumentException(
                            "the calendar " + name + ", line " + number + ": '" + content + "' is invalid, expected "
                                    + expected(parts[0]),
                            notAllowed);
                }
                file.lines.add(String.join(" ", parts));
            }
        }
        return file.finish();
    }

    private void set(String word, String value) {
        switch (word) {
            case "zone" -> zone = ZoneId.of(value);
            case "days" -> addDays(value);
            case "day-end" -> dayEnd = value.equals("00:00") ? TradingHours.DAY : minute(value);
            case "pre-open" -> preOpen = time(value);
            case "opening-auction" -> openingAuction = minutes(value);
            case "closing-auction" -> closingAuction = minutes(value);
            case "session" -> sessions.add(session(value));
            case "holidays" -> {
                if (!value.equals("nyse")) {
                    throw new IllegalArgumentException(value);
                }
                nyse = true;
            }
            case "holiday" -> {
                String[] parts = value.split("\\s+", 2);
                specialDays.put(
                        LocalDate.parse(parts[0]), SpecialDay.holiday(parts.length == 1 ? "Holiday" : parts[1]));
            }
            case "early-close" -> {
                String[] parts = value.split("\\s+", 3);
                if (parts.length == 1) {
                    throw new IllegalArgumentException(value);
                }
                String reason = parts.length == 2 ? "Early close" : parts[2];
                specialDays.put(LocalDate.parse(parts[0]), SpecialDay.earlyClose(reason, LocalTime.parse(parts[1])));
            }
            default -> throw new IllegalArgumentException(word);
        }
    }

    private static String expected(String word) {
        return switch (word) {
            case "zone" -> "a time zone such as America/New_York";
            case "days" -> "weekdays such as monday-friday or monday,wednesday";
            case "day-end", "pre-open" -> "a time such as 17:00";
            case "opening-auction", "closing-auction" -> "whole minutes from 0m to 999m";
            case "session" -> "two times such as 09:30-16:00";
            case "holidays" -> "nyse";
            case "holiday" -> "a date and a name such as 2026-12-25 Christmas Day";
            case "early-close" -> "a date, a time and a name such as 2026-12-24 13:00 Christmas Eve";
            default ->
                "zone, days, day-end, pre-open, opening-auction, session, closing-auction, holidays, holiday"
                        + " or early-close";
        };
    }

    private void addDays(String value) {
        for (String part : value.split(",")) {
            String[] range = part.strip().toUpperCase(Locale.ROOT).split("-");
            DayOfWeek last = DayOfWeek.valueOf(range[range.length - 1]);
            DayOfWeek day = DayOfWeek.valueOf(range[0]);
            days.add(day);
            while (day != last) {
                day = day.plus(1);
                days.add(day);
            }
        }
    }

    private TradingCalendar finish() {
        ZoneId inZone = zone;
        if (inZone == null || days.isEmpty()) {
            throw new IllegalArgumentException(
                    "the calendar " + name + " has no " + (days.isEmpty() ? "days" : "zone"));
        }
        if (dayEnd == 0) {
            dayEnd = defaultDayEnd();
        }
        List<TradingHours.Session> parsed = sessions.stream()
                .map(text -> text.split("-"))
                .map(times -> new TradingHours.Session(start(times[0]), end(times[1])))
                .toList();
        int opening = parsed.isEmpty() ? 0 : parsed.getFirst().start() - openingAuction;
        TradingHours hours = new TradingHours(
                dayEnd, preOpen.isEmpty() ? opening : start(preOpen), openingAuction, closingAuction, parsed);
        String fault = hours.fault();
        for (SpecialDay day : specialDays.values()) {
            LocalTime close = day.close().orElse(null);
            if (fault.isEmpty() && close != null && !hours.canClose(close.toSecondOfDay() / 60)) {
                fault = "the early close at " + close + " leaves no time for the session and its closing auction";
            }
        }
        if (!fault.isEmpty()) {
            throw new IllegalArgumentException("the calendar " + name + " is invalid: " + fault);
        }
        return new TradingCalendar(name, String.join("; ", lines), inZone, days, hours, nyse, specialDays);
    }

    /** Midnight, unless trading runs through it. Then a day ends when the first phase of the next one starts. */
    private int defaultDayEnd() {
        if (sessions.isEmpty()) {
            return TradingHours.DAY;
        }
        int first = minute(sessions.getFirst().split("-")[0]);
        int last = minute(sessions.getLast().split("-")[1]);
        if (first < last || first == 0) {
            return TradingHours.DAY;
        }
        return preOpen.isEmpty() ? first - openingAuction : minute(preOpen);
    }

    /** Times at or after the end of the day are on the evening before the date. */
    private int start(String time) {
        int minute = minute(time);
        return minute >= dayEnd ? minute - TradingHours.DAY : minute;
    }

    private int end(String time) {
        int minute = minute(time);
        return minute > dayEnd ? minute - TradingHours.DAY : minute;
    }

    private static String session(String value) {
        String[] times = value.split("-");
        if (times.length != 2) {
            throw new IllegalArgumentException(value);
        }
        return time(times[0]) + "-" + time(times[1]);
    }

    /** Checks that a value is a time and returns it. */
    private static String time(String value) {
        if (minute(value) < 0) {
            throw new IllegalArgumentException(value);
        }
        return value;
    }

    private static int minute(String time) {
        return time.equals(MIDNIGHT) ? TradingHours.DAY : LocalTime.parse(time).toSecondOfDay() / 60;
    }

    private static int minutes(String value) {
        if (!value.matches("\\d{1,3}m")) {
            throw new IllegalArgumentException(value);
        }
        return Integer.parseInt(value.substring(0, value.length() - 1));
    }
}
