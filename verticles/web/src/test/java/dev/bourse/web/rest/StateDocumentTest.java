package dev.bourse.web.rest;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bourse.market.instrument.Instrument;
import io.vertx.core.json.JsonObject;
import java.math.BigDecimal;
import java.util.List;
import org.junit.jupiter.api.Test;

class StateDocumentTest {
    @Test
    void theReturnOfAnInstrumentIsComparedWithThatOfTheIndex() {
        JsonObject answer = JsonObject.of("fields", JsonObject.of("SESSION_OPEN", 20_000L, "LAST", 19_900L));

        JsonObject state = StateDocument.of(
                        new Instrument(0, "ACME", 2, 0, 1, 1, 0), answer, List.of(), new BigDecimal("1010.0000"))
                .json();

        assertThat(state.getJsonObject("index")).isEqualTo(JsonObject.of("return", 0.01, "relative", -0.015));
    }
}
