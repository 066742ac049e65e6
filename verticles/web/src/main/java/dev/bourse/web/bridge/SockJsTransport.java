package dev.bourse.web.bridge;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.vertx.ext.web.handler.sockjs.SockJSSocket;

/** A session of SockJS. It counts pending characters, because SockJS's own socket never reports that it is full. */
final class SockJsTransport implements Transport {
    private final SockJSSocket socket;
    private long pending;

    SockJsTransport(SockJSSocket socket) {
        this.socket = socket;
    }

    @Override
    public long pending() {
        return pending;
    }

    @Override
    public void write(String text) {
        pending += text.length();
        socket.write(text).onComplete(gone -> pending -= text.length());
    }

    @Override
    public void write(byte[] envelope, byte[] body, int length) {
        write(new String(envelope, US_ASCII) + new String(body, 0, length, US_ASCII) + "}");
    }

    @Override
    public void close() {
        socket.close();
    }
}
