package dev.bourse.platform.http.socket;

import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.WebSocketBase;
import java.util.Optional;

/**
 * How the JSON messages of a WebSocket travel in binary frames. Text frames from a client are always read as they are.
 */
public interface FrameCodec {
    /** Sends text frames, and reads no others. */
    FrameCodec TEXT = new FrameCodec() {
        @Override
        public Optional<Buffer> encode(String json) {
            return Optional.empty();
        }

        @Override
        public Optional<String> decode(Buffer frame) {
            return Optional.empty();
        }
    };

    /** The binary frame of a message. Empty if it travels as text. */
    Optional<Buffer> encode(String json);

    /** The JSON of a binary frame. Empty if it cannot be read. */
    Optional<String> decode(Buffer frame);

    /** Sends a message in its kind of frame. */
    default Future<Void> write(WebSocketBase socket, String json) {
        return encode(json).map(socket::writeBinaryMessage).orElseGet(() -> socket.writeTextMessage(json));
    }
}
