package dev.bourse.alpaca.protocol;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.UUID;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AlpacaIdsTest {
    @ParameterizedTest
    @CsvSource({"ORDER, 1, 0", "STOP_LOSS, 9223372036854775807, 4503599627370495", "EVENT, 16777216, 1"})
    void anIdIsAUuidThatTellsItsNumbers(AlpacaIds.Kind kind, long number, long version) {
        AlpacaIds id = new AlpacaIds(kind, number, version);

        assertThat(AlpacaIds.parse(id.toString())).contains(id);
        assertThat(UUID.fromString(id.toString())).returns(4, UUID::version).returns(2, UUID::variant);
    }
}
