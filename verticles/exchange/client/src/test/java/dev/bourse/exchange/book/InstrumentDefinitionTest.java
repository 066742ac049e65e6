package dev.bourse.exchange.book;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bourse.exchange.book.InstrumentDefinition.AssetDefinition;
import dev.bourse.exchange.matching.TickTable;
import dev.bourse.exchange.state.TickHistory;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class InstrumentDefinitionTest {

    @ParameterizedTest
    @CsvSource({
        "0, 2, 1, 1, 1, 0.01",
        "0, 2, 100, 500, 1, 0.05",
        "0, 0, 1, 500, 1, 500",
        "8, 2, 1000, 1, 1, 1000",
        "8, 8, 1000, 10, 1, 0.01",
        "0, 2, 1, 1, 8, 0.00125",
        "0, 2, 3, 1, 1, 0.003333333333333333333333333333333333",
        "18, 2, 1000000000000000000, 1, 100, 0.0001",
        "0, 18, 1, 1000000000000000000, 1, 1"
    })
    void aTickIsTheQuoteUnitsOfALotDividedByItsSize(
            int baseDecimals, int quoteDecimals, long lotUnits, long tickUnits, int divisor, String expected) {
        InstrumentDefinition instrument = new InstrumentDefinition(
                1,
                "ACME",
                new AssetDefinition("ACME", baseDecimals),
                new AssetDefinition("USD", quoteDecimals),
                lotUnits,
                tickUnits,
                TickHistory.of(divisor),
                TickTable.EVERY_TICK);

        assertThat(instrument.tickSize()).hasToString(expected);
    }
}
