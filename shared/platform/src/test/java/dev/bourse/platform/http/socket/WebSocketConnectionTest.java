package dev.bourse.platform.http.socket;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/** A client that does not read is disconnected. */
class WebSocketConnectionTest {
    private static final long TIMEOUT = 10_000;
    private static final String MESSAGE = "x".repeat(60);

    private final FakeSink sink = new FakeSink();
    private final WebSocketConnection connection = new WebSocketConnection(sink, 100, 0);

    @Test
    void aClientThatReadsNothingIsDisconnected() {
        connection.send(MESSAGE);
        connection.checkTimeout(TIMEOUT, TIMEOUT);
        assertThat(sink.closed).isEmpty();
        connection.checkTimeout(TIMEOUT + 1, TIMEOUT);
        assertThat(sink.closed).containsExactly("4008 read nothing for 10000 ms");
    }

    @Test
    void aClientThatReadsInTimeStaysConnected() {
        connection.send(MESSAGE);
        connection.checkTimeout(TIMEOUT, TIMEOUT);
        sink.readAll();
        connection.checkTimeout(10 * TIMEOUT, TIMEOUT);
        assertThat(sink.closed).isEmpty();
    }

    @Test
    void aClientWithTooManyUnreadMessagesIsDisconnected() {
        connection.send(MESSAGE);
        connection.send(MESSAGE);
        connection.send(MESSAGE);
        connection.send(MESSAGE);
        assertThat(sink.sent).hasSize(2);
        assertThat(sink.closed).containsExactly("4008 too many messages are unread");
        assertThat(connection.hasRoom()).isFalse();
    }

    @Test
    void liveDataContinuesWhenTheClientHasRead() {
        connection.onRead(() -> sink.sent.add("room: " + connection.hasRoom()));
        connection.send(MESSAGE);
        assertThat(connection.hasRoom()).isFalse();
        sink.readAll();
        assertThat(sink.sent).containsExactly(MESSAGE, "room: true");
    }
}
