package dev.bourse.platform.http;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bourse.platform.config.HostPort;
import io.vertx.core.http.HttpServerOptions;
import org.junit.jupiter.api.Test;

class CompressionTest {
    @Test
    void noPortUnpacksWhatAClientSends() {
        HttpServerOptions options = HttpListener.bounded(new HostPort("127.0.0.1", 0));

        assertThat(options.isDecompressionSupported()).isFalse();
        assertThat(options.getPerMessageWebSocketCompressionSupported()).isFalse();
        assertThat(options.getPerFrameWebSocketCompressionSupported()).isFalse();
    }
}
