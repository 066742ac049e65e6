package dev.bourse.market.indicator;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The name of an input says all that is needed to compute it. */
class BarInputTest {
    @ParameterizedTest
    @EnumSource(IndicatorKind.class)
    void eachColumnNamesItsIndicator(IndicatorKind kind) {
        for (String size : new String[] {"5m", "session", "2.5v", "1mo"}) {
            BarIndicator indicator = BarIndicator.parse(kind.wireName() + "@" + size);

            assertThat(indicator.columns())
                    .allSatisfy(column -> assertThat(BarInput.named(column)).contains(indicator));
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "_",
                "last",
                "average_5m",
                "rsi_14",
                "rsi_5m",
                "rsi_upper_14_5m",
                "rsi_14_60s",
                "rsi_0_5m",
                "bars_5m",
                "bars_0_5m",
                "bars_1001_5m",
                "bars_1_2_5m",
                "bars_99999999999_5m"
            })
    void otherNamesAreNoInputs(String name) {
        assertThat(BarInput.named(name)).isEmpty();
    }
}
