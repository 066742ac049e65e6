package dev.bourse.sandbox.front;

import io.vertx.core.Future;
import io.vertx.core.http.WebSocketBase;
import io.vertx.core.net.NetSocket;
import io.vertx.core.streams.ReadStream;
import io.vertx.core.streams.WriteStream;
import java.util.function.BooleanSupplier;

/** Back-pressure between the two sockets of a relay, which cannot simply pipe them. */
final class FlowControl {
    private final End client;
    private final End backend;
    private final BooleanSupplier open;
    private boolean waiting;

    private record End(ReadStream<?> in, WriteStream<?> out) {
        boolean isFull() {
            return !(out instanceof WebSocketBase socket && socket.isClosed()) && out.writeQueueFull();
        }

        void read(boolean wanted) {
            if (wanted) {
                in.resume();
            } else {
                in.pause();
            }
        }
    }

    FlowControl(WebSocketBase client, WebSocketBase backend, BooleanSupplier open) {
        this(new End(client, client), new End(backend, backend), open);
    }

    FlowControl(NetSocket client, NetSocket backend, BooleanSupplier open) {
        this(new End(client, client), new End(backend, backend), open);
    }

    private FlowControl(End client, End backend, BooleanSupplier open) {
        this.client = client;
        this.backend = backend;
        this.open = open;
    }

    void start() {
        client.out().drainHandler(drained -> adjust());
        backend.out().drainHandler(drained -> adjust());
        adjust();
    }

    boolean isWaiting() {
        return waiting;
    }

    /** Reads nothing from the client while a fault holds a request back, so that no other overtakes it. */
    void waitFor(Future<?> forwarded, Runnable afterwards) {
        if (forwarded.isComplete()) {
            return;
        }
        waiting = true;
        adjust();
        forwarded.onComplete(done -> {
            waiting = false;
            afterwards.run();
            adjust();
        });
    }

    /**
     * Called after each write. If a client does not read, its input is paused too, because the front also sends answers
     * itself.
     */
    void adjust() {
        if (open.getAsBoolean()) {
            backend.read(!client.isFull());
            client.read(!waiting && !backend.isFull() && !client.isFull());
        }
    }
}
