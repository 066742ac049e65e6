package dev.bourse.web.view;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bourse.market.message.StateField;
import java.nio.charset.StandardCharsets;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class JsonWriterTest {
    @Test
    void wholeNumbersHaveAllTheirDigitsAndAnAbsentOneIsNull() {
        JsonWriter out = new JsonWriter();
        LongStream.of(0, 9, 10, -105, Long.MAX_VALUE, StateField.ABSENT).forEach(out::number);
        assertThat(new String(out.copy(), StandardCharsets.US_ASCII)).isEqualTo("0,9,10,-105,9223372036854775807,null");
    }
}
