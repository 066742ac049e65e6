package dev.bourse.platform.http.socket;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;

/** A client that reads only if a test tells it to. */
final class FakeSink implements MessageSink {
    final List<String> sent = new ArrayList<>();
    final List<String> closed = new ArrayList<>();
    private final Queue<Promise<Void>> unread = new ArrayDeque<>();

    @Override
    public void abort() {}

    @Override
    public Future<Void> send(String text) {
        sent.add(text);
        Promise<Void> read = Promise.promise();
        unread.add(read);
        return read.future();
    }

    @Override
    public void close(short code, String reason) {
        closed.add(code + " " + reason);
    }

    void readAll() {
        while (!unread.isEmpty()) {
            unread.remove().complete();
        }
    }
}
