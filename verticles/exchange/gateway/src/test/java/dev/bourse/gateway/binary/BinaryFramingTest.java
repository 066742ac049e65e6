package dev.bourse.gateway.binary;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bourse.client.protocol.Liquidity;
import dev.bourse.client.protocol.RejectedEncoder;
import dev.bourse.platform.http.problem.ErrorCode;
import io.vertx.core.buffer.Buffer;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class BinaryFramingTest {

    private final List<String> seen = new ArrayList<>();
    private final BinaryFraming framing =
            new BinaryFraming((template, block) -> seen.add(template + " with " + block.capacity()), seen::add);

    @ParameterizedTest
    @ValueSource(ints = {1, 7, 9, 1_000})
    void requestsCanArriveInAnyPiecesAndHaveMoreFields(int piece) {
        Buffer bytes = message(20, 2, 22).appendBuffer(message(40, 10, 22));

        for (int at = 0; at < bytes.length(); at += piece) {
            receive(bytes.getBuffer(at, Math.min(bytes.length(), at + piece)));
        }

        assertThat(seen)
                .as("the later field of a client of version 0 is absent")
                .containsExactly("2 with 21", "10 with 40");
    }

    @ParameterizedTest
    @CsvSource({
        "0, 2, 22, blockLength 0",
        "19, 2, 22, blockLength 19",
        "65535, 2, 22, blockLength 65535",
        "20, 11, 22, templateId 11",
        "20, 2, 21, schemaId 21"
    })
    void nothingIsReadAfterAWrongHeader(int length, int template, int schema, String fault) {
        receive(message(length, template, schema).appendBuffer(message(20, 2, 22)));

        assertThat(seen).singleElement().asString().matches(fault.replace(" ", " must be .*, but is "));
    }

    @Test
    void theSchemaCanExpressAllCodesOfTheExchange() {
        assertThat(ErrorCode.values()).allMatch(code -> code.wireName().length() <= RejectedEncoder.codeLength());
        assertThat(dev.bourse.exchange.protocol.Liquidity.values())
                .extracting(Enum::name)
                .isSubsetOf(Stream.of(Liquidity.values()).map(Enum::name).toList());
    }

    private void receive(Buffer bytes) {
        framing.add(bytes);
        framing.drain();
    }

    private static Buffer message(int length, int template, int schema) {
        Buffer bytes = Buffer.buffer();
        IntStream.of(length, template, schema, 0).forEach(bytes::appendUnsignedShortLE);
        return bytes.appendBytes(new byte[length]);
    }
}
