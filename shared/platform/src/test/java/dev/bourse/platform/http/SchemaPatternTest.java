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
}
