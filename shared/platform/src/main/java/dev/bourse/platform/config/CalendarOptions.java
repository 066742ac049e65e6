package dev.bourse.platform.config;

import dev.bourse.market.calendar.TradingCalendar;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * The trading calendar, which is the same for all processes.
 *
 * @param calendar {@code calendar}, as a setting or in the market file: {@code continuous}, {@code us-equities},
 *     {@code us-futures} or a file. The market file can also have the lines of a calendar file
 */
public record CalendarOptions(TradingCalendar calendar) {
    private static final String KEY = "calendar";

    /** Reads the option. An invalid value becomes a fault of the settings. */
    public static CalendarOptions from(Settings settings) {
        Optional<MarketFile> market =
                MarketFile.from(settings).filter(file -> file.sections().containsKey(KEY));
        if (market.isPresent() && settings.text(KEY).isPresent()) {
            settings.fault(KEY, "is not allowed, because the market file already defines the calendar");
        }
        String text = settings.text(KEY, TradingCalendar.CONTINUOUS);
        return new CalendarOptions(market.map(file -> of(file, settings))
                .orElseGet(() -> of(text, Path.of(""), fault -> settings.fault(KEY, fault))));
    }

    private static TradingCalendar of(MarketFile file, Settings settings) {
        MarketFile.Entry entry = file.sections().getOrDefault(KEY, new MarketFile.Entry(1, null));
        Consumer<String> faults = fault -> settings.fault(MarketOptions.FILE, file.at(entry.line()) + fault);
        if (entry.value() instanceof String text) {
            return of(text, Path.of(file.name()), faults);
        }
        faults.accept("calendar must be a string: a calendar name, a file path, or | followed by an inline calendar");
        return TradingCalendar.of(TradingCalendar.CONTINUOUS);
    }

    /**
     * Loads a calendar. The text is a built-in name, a file name, or the content of a calendar file.
     *
     * @param source the file that contains the text. File names are relative to its folder. Empty for a setting
     */
    public static TradingCalendar of(String text, Path source, Consumer<String> faults) {
        try {
            return switch (text) {
                case TradingCalendar.CONTINUOUS, TradingCalendar.US_EQUITIES, TradingCalendar.US_FUTURES ->
                    TradingCalendar.of(text);
                default -> {
                    boolean inline = text.contains("\n");
                    Path file = inline ? source : source.resolveSibling(text);
                    yield TradingCalendar.parse(
                            String.valueOf(file.getFileName()), inline ? text : Files.readString(file));
                }
            };
        } catch (IOException unreadable) {
            faults.accept("the calendar must be continuous, us-equities, us-futures or a readable file, but is '" + text
                    + "'");
        } catch (IllegalArgumentException notAllowed) {
            faults.accept(String.valueOf(notAllowed.getMessage()));
        }
        return TradingCalendar.of(TradingCalendar.CONTINUOUS);
    }
}
