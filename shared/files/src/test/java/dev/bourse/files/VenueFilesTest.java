package dev.bourse.files;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvFileSource;

/** The files in {@code venues} have the same few trades, quotes or bars, each in the layout of a venue or vendor. */
final class VenueFilesTest {
    /** The ticks of a file. $ stands for the symbol. */
    enum Content {
        TRADES("""
            2025-03-04T15:00:05Z $ 83.25 2
            2025-03-04T15:01:07Z $ 83.5 30
            """),
        TRADES_WITH_SIDES("""
            2025-03-04T15:00:05Z $ 83.25 2 buy
            2025-03-04T15:01:07Z $ 83.5 30 sell
            """),
        QUOTES_WITH_SIZES("""
            2025-03-04T15:00:05Z $ 1.0521 5 bid
            2025-03-04T15:00:05Z $ 1.0523 7 ask
            2025-03-04T15:01:07Z $ 1.0524 5 bid
            2025-03-04T15:01:07Z $ 1.0527 7 ask
            """),
        QUOTES(QUOTES_WITH_SIZES.ticks.replaceAll(" [57] ", " 0 ")),
        MINUTES("""
            2025-03-04T15:00:59.999Z $ 83.25 0
            2025-03-04T15:00:59.999Z $ 83 0
            2025-03-04T15:00:59.999Z $ 84 0
            2025-03-04T15:00:59.999Z $ 83.5 120
            2025-03-04T15:01:59.999Z $ 83.5 0
            2025-03-04T15:01:59.999Z $ 83.75 0
            2025-03-04T15:01:59.999Z $ 82.5 0
            2025-03-04T15:01:59.999Z $ 82.75 80
            """),
        DAYS(MINUTES.ticks.replace("04T15:00", "13T23:59").replace("04T15:01", "14T23:59"));

        private final String ticks;

        Content(String ticks) {
            this.ticks = ticks;
        }
    }

    @ParameterizedTest(name = "{0}")
    @CsvFileSource(resources = "/venues/cases.csv", delimiter = '|', numLinesToSkip = 1)
    void aFileIsReadWithOneOptionAtMost(String file, String symbol, Content content, @Nullable String option)
            throws Exception {
        Path path = Path.of(VenueFilesTest.class.getResource("/venues/" + file).toURI());

        Reading reading = Reading.of(option == null ? "" : option, path);

        assertThat(reading.rejects).isEmpty();
        assertThat(reading.ticks)
                .as("%s", reading.notes)
                .isEqualTo(content.ticks.replace("$", symbol).lines().toList());
    }
}
