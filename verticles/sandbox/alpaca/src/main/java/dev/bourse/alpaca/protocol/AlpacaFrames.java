package dev.bourse.alpaca.protocol;

import dev.bourse.platform.http.socket.FrameCodec;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpServerRequest;
import java.util.Optional;

/** The binary frames of Alpaca's WebSockets. */
public enum AlpacaFrames implements FrameCodec {
    /** JSON in binary frames, as the stream of a paper account has it. */
    BINARY_JSON;

    /** The frames that a handshake asks for. */
    public static FrameCodec of(HttpServerRequest handshake) {
        if (CallTable.isTradingStream(handshake.path())) {
            return BINARY_JSON;
        }
        boolean packed = "application/msgpack".equalsIgnoreCase(handshake.getHeader(HttpHeaders.CONTENT_TYPE));
        return packed ? MessagePackFrames.INSTANCE : FrameCodec.TEXT;
    }

    @Override
    public Optional<Buffer> encode(String json) {
        return Optional.of(Buffer.buffer(json));
    }

    @Override
    public Optional<String> decode(Buffer frame) {
        return Optional.of(frame.toString());
    }
}
