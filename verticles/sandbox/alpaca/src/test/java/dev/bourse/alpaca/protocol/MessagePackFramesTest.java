package dev.bourse.alpaca.protocol;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bourse.platform.http.socket.FrameCodec;
import io.vertx.core.buffer.Buffer;
import java.util.HexFormat;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class MessagePackFramesTest {
    private final FrameCodec frames = MessagePackFrames.INSTANCE;

    @Test
    void aTimeIsATimestampAndAPriceIsAFloat() {
        Buffer frame = frames.encode("[{\"t\":\"1970-01-01T00:00:01Z\",\"p\":2,\"s\":3}]")
                .orElseThrow();

        assertThat(HexFormat.of().formatHex(frame.getBytes()))
                .isEqualTo("9183a174d6ff00000001a170cb4000000000000000a17303");
    }

    @Test
    void aMessageSurvivesTheWayThroughASandbox() {
        String json =
                "[{\"T\":\"t\",\"t\":\"2025-03-07T20:50:00.000123Z\",\"p\":5.01,\"s\":0.5,\"c\":[\"@\"],\"url\":null}]";

        assertThat(frames.encode(json).flatMap(frames::decode)).contains(json);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "c1",
                "0101",
                "db7fffffff",
                "c67fffffff",
                "dd7fffffff",
                "df7fffffff",
                "ddffffffff",
                "c97fffffffff",
                "91919191919101",
                "810101",
                "cb7ff8000000000000",
                "d40100",
                "c70cff000000007fffffffffffffff"
            })
    void aHostileFrameIsNotRead(String hex) {
        assertThat(frames.decode(Buffer.buffer(HexFormat.of().parseHex(hex)))).isEmpty();
    }
}
