package dev.bourse.platform.config;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bourse.market.calendar.TradingCalendar;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.ZoneId;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CalendarOptionsTest {
    @Test
    void aCalendarIsBuiltInOrAFile(@TempDir Path folder) throws IOException {
        Path file = folder.resolve("tokyo.calendar");
        Files.writeString(file, "zone Asia/Tokyo\ndays monday-friday\nsession 09:00-15:30");
        assertThat(read("us-equities").calendar()).isEqualTo(TradingCalendar.of("us-equities"));
        assertThat(read(file.toString()).calendar().zone()).isEqualTo(ZoneId.of("Asia/Tokyo"));
    }

    @Test
    void anUnknownNameIsAFaultWithTheAllowedValues() {
        Settings settings = Settings.of(Map.of("calendar", "us-stocks"));
        assertThat(CalendarOptions.from(settings).calendar()).isEqualTo(TradingCalendar.of("continuous"));
        assertThat(settings.faults())
                .containsExactly("calendar: the calendar must be continuous, us-equities,"
                        + " us-futures or a readable file, but is 'us-stocks'");
    }

    private static CalendarOptions read(String text) {
        Settings settings = Settings.of(Map.of("calendar", text));
        CalendarOptions options = CalendarOptions.from(settings);
        assertThat(settings.faults()).isEmpty();
        return options;
    }
}
