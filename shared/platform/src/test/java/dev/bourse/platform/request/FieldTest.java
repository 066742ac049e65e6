package dev.bourse.platform.request;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.bourse.platform.http.ExactJson;
import io.vertx.core.buffer.Buffer;
import org.junit.jupiter.api.Test;

class FieldTest {
    private static Fields fields(String json) {
        return new Fields(ExactJson.read(Buffer.buffer(json)));
    }

    @Test
    void aNullFieldDiffersFromAnAbsentField() {
        var body = new Body.Limits(fields("{\"maxPosition\":null}"));

        assertThat(body.maxPosition().isSent()).isTrue();
        assertThat(body.maxPosition().isPresent()).isFalse();
        assertThat(body.maxDayVolume().isSent()).isFalse();
    }

    @Test
    void aDecimalKeepsAllItsDigits() {
        var body = new Body.NewOrder(fields("{\"price\":1234567890.12345678901234567891}"));

        assertThat(body.price().decimal()).isEqualTo("1234567890.12345678901234567891");
    }

    @Test
    void anErrorGivesTheFieldTheLimitFromTheContractAndTheValue() {
        var body = new Body.NewOrder(fields("{\"symbol\":\" \"}"));

        assertThatThrownBy(() -> body.symbol().text()).hasMessageContainingAll("symbol", "1 to 16", "' '");
    }
}
