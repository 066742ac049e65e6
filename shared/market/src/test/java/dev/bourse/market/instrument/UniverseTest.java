package dev.bourse.market.instrument;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class UniverseTest {
    private static final Instrument IBM = instrument(3, "IBM");
    private static final Instrument SPY = instrument(1, "SPY");

    private static Instrument instrument(int id, String symbol) {
        return new Instrument(id, symbol, 4, 0, 100, 1, 0);
    }

    @Test
    @DisplayName("instruments are found by id and by symbol, and listed by id")
    void finds() {
        Universe universe = Universe.of(List.of(IBM, SPY));

        assertThat(universe.byId(3)).contains(IBM);
        assertThat(universe.bySymbol("SPY")).contains(SPY);
        assertThat(universe.bySymbol("AIG")).isEmpty();
        assertThat(universe.instruments()).containsExactly(SPY, IBM);
        assertThat(universe.nextId()).isEqualTo(4);
    }

    @Test
    @DisplayName("an id or a symbol that is taken is rejected")
    void rejectsDuplicates() {
        assertThatThrownBy(() -> Universe.of(List.of(SPY, instrument(1, "IBM"))))
                .hasMessageStartingWith("id: '1' is used twice");
        assertThatThrownBy(() -> Universe.of(List.of(SPY, instrument(2, "SPY"))))
                .hasMessageStartingWith("symbol: 'SPY' is used twice");
    }

    @ParameterizedTest
    @DisplayName("a symbol with other characters is rejected")
    @ValueSource(strings = {"", "A ", "A,B", "A\"B", "A\n", "äpfel"})
    void rejectsSymbols(String symbol) {
        assertThatThrownBy(() -> instrument(1, symbol)).hasMessageContainingAll("symbol must", "'" + symbol + "'");
    }

    @Test
    @DisplayName("the universe without instruments is empty and starts at id 0")
    void startsEmpty() {
        assertThat(Universe.EMPTY.size()).isZero();
        assertThat(Universe.EMPTY.nextId()).isZero();
    }
}
