package dev.bourse.platform.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.json.JsonObject;
import org.junit.jupiter.api.Test;

class SchemaPatternTest {
    @Test
    void anAnchoredPatternRejectsATrailingLineBreak() {
        Schema digits = Schema.of(new JsonObject(), JsonObject.of("type", "string", "pattern", "^\\d+$"));

        assertThat(digits.fault("after", "5")).isNull();
        assertThat(digits.fault("after", "5\n")).hasMessageContainingAll("after", "^\\d+$");
    }

    @Test
    void aRemarkOnAFieldDoesNotReplaceTheExpectationOfItsType() {
        JsonObject date = JsonObject.of("type", "string", "pattern", "^[0-9-]+$", "description", "a date");
        Schema field = Schema.of(
                JsonObject.of("components", JsonObject.of("schemas", JsonObject.of("Date", date))),
                JsonObject.of("$ref", "#/components/schemas/Date", "description", "Required for GTD orders"));

        assertThat(field.fault("until", "soon")).hasMessage("until must be a date, but is \"soon\"");
    }
}
