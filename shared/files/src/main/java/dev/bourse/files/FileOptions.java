package dev.bourse.files;

import dev.bourse.files.layout.ColumnRole;
import dev.bourse.files.layout.ReadHints;
import dev.bourse.market.bar.BarSize;
import dev.bourse.market.instrument.Decimals;
import dev.bourse.platform.config.CalendarOptions;
import dev.bourse.platform.config.Settings;
import dev.bourse.platform.file.BoundedInput;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Function;

/**
 * Options for reading files.
 *
 * @param priceDecimals decimals of all prices, empty for those that each instrument needs
 * @param sizeDecimals decimals of all sizes, in the same way
 * @param maxRatio how many times its size a compressed file may unpack to
 */
public record FileOptions(ReadHints hints, OptionalInt priceDecimals, OptionalInt sizeDecimals, int maxRatio) {
    /** The beginning of the keys of the settings. */
    public static final String PREFIX = "data.file.";

    static final String MAX_RATIO = PREFIX + "max-ratio";

    /** Reads the settings, and notes their faults there. */
    public static FileOptions from(Settings settings) {
        ReadHints hints = new ReadHints(
                parsed(
                                settings,
                                "data.file.columns",
                                ColumnRole::parseColumns,
                                "a list such as time=ts,price=p with the roles " + List.of(ColumnRole.values()))
                        .orElse(Map.of()),
                settings.text("data.file.symbol"),
                parsed(settings, "data.file.zone", ZoneId::of, "a time zone such as America/New_York or +02:00"),
                parsed(settings, "data.file.date", LocalDate::parse, "a date such as 2026-03-02"),
                choice(settings, "data.file.time-unit", ReadHints.Unit.class),
                choice(settings, "data.file.date-order", ReadHints.DateOrder.class),
                choice(settings, "data.file.decimal-mark", ReadHints.DecimalMark.class),
                parsed(
                        settings,
                        "data.file.bar-length",
                        FileOptions::barLength,
                        "a duration such as 5m, 1d, 1w or 1mo"),
                choice(settings, "data.file.bar-time", ReadHints.BarStamp.class),
                CalendarOptions.from(settings).calendar(),
                0);
        return new FileOptions(
                hints,
                decimals(settings, "data.file.price-decimals"),
                decimals(settings, "data.file.size-decimals"),
                settings.integer(MAX_RATIO, BoundedInput.DEFAULT_RATIO, 1, 1_000_000));
    }

    private static BarSize barLength(String text) {
        BarSize size = BarSize.parse(text);
        if (!size.isTime() || size.nominalMillis() > Duration.ofDays(372).toMillis()) {
            throw new IllegalArgumentException(text + " is not a duration of up to a year");
        }
        return size;
    }

    private static OptionalInt decimals(Settings settings, String key) {
        int decimals = settings.integer(key, -1, -1, Decimals.MAX_DECIMALS);
        return decimals < 0 ? OptionalInt.empty() : OptionalInt.of(decimals);
    }

    private static <E extends Enum<E>> Optional<E> choice(Settings settings, String key, Class<E> type) {
        return parsed(
                settings,
                key,
                text -> Enum.valueOf(type, text.toUpperCase(Locale.ROOT)),
                "one of " + EnumSet.allOf(type).toString().toLowerCase(Locale.ROOT));
    }

    private static <T> Optional<T> parsed(Settings settings, String key, Function<String, T> parser, String allowed) {
        Optional<String> text = settings.text(key);
        try {
            return text.map(parser);
        } catch (IllegalArgumentException | DateTimeException wrong) {
            settings.fault(key, "must be " + allowed + ", but is '" + text.orElse("") + "'");
            return Optional.empty();
        }
    }
}
