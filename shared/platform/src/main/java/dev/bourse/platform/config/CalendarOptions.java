package dev.bourse.platform.config;

import dev.bourse.market.calendar.TradingCalendar;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * The trading calendar, which is the same for all processes.
 *
 * @param calendar {@code calendar}: {@code continuous}, {@code us-equities}, {@code us-futures} or a file
 */
public record CalendarOptions(TradingCalendar calendar) {
    /** Reads the option. An invalid value becomes a fault of the settings. */
    public static CalendarOptions from(Settings settings) {
        String text = settings.text("calendar", TradingCalendar.CONTINUOUS);
        try {
            return new CalendarOptions(of(text));
        } catch (IOException unreadable) {
            settings.fault(
                    "calendar",
                    "'" + text
                            + "' is not allowed, allowed are continuous, us-equities, us-futures or a readable file");
        } catch (IllegalArgumentException notAllowed) {
            settings.fault("calendar", String.valueOf(notAllowed.getMessage()));
        }
        return new CalendarOptions(TradingCalendar.of(TradingCalendar.CONTINUOUS));
    }

    private static TradingCalendar of(String text) throws IOException {
        return switch (text) {
            case TradingCalendar.CONTINUOUS, TradingCalendar.US_EQUITIES, TradingCalendar.US_FUTURES ->
                TradingCalendar.of(text);
            default -> {
                Path file = Path.of(text);
                yield TradingCalendar.parse(String.valueOf(file.getFileName()), Files.readString(file));
            }
        };
    }
}
