package dev.bourse.fix.session;

import dev.bourse.fix.message.FixFramer;
import dev.bourse.platform.http.ConnectionGuard;
import dev.bourse.platform.http.limit.Address;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.net.NetSocket;
import java.nio.charset.StandardCharsets;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Reads the messages of a connection, as fast as their receiver takes them. Runs on the gateway's context. */
final class FixSocket {
    final NetSocket socket;
    final ConnectionGuard.Guarded guarded;
    final Address address;

    private final Vertx vertx;
    private final FixFramer framer = new FixFramer();
    private final Promise<Void> closed = Promise.promise();
    private Predicate<String> receiver = message -> false;
    private @Nullable String refused;
    private long reads;

    FixSocket(Vertx vertx, NetSocket socket, ConnectionGuard.Guarded guarded) {
        this.vertx = vertx;
        this.socket = socket;
        this.guarded = guarded;
        address = guarded.client();
        socket.handler(bytes -> {
            reads++;
            framer.add(bytes.toString(StandardCharsets.ISO_8859_1));
            deliver();
        });
        socket.exceptionHandler(failure -> abort());
        socket.closeHandler(closed::tryComplete);
    }

    /** How often bytes have arrived. */
    long reads() {
        return reads;
    }

    Future<Void> closed() {
        return closed.future();
    }

    /** @param next returns false if it cannot take a message now. It gets it again with {@link #deliver} */
    void receiveWith(Predicate<String> next) {
        receiver = next;
    }

    /** Passes on the messages that have arrived. */
    void deliver() {
        boolean wasPaused = refused != null;
        String message = wasPaused ? refused : framer.next();
        while (message != null && receiver.test(message)) {
            message = framer.next();
        }
        refused = message;
        if (message != null) {
            socket.pause();
        } else if (wasPaused) {
            socket.resume();
        }
    }

    /** Closes the connection if it is still open after a time. Returns the timer. */
    long abortAfter(long millis) {
        long timer = vertx.setTimer(millis, due -> abort());
        closed().onComplete(before -> vertx.cancelTimer(timer));
        return timer;
    }

    /** Closes at once. {@link NetSocket#close} would wait for a client that does not read. */
    void abort() {
        guarded.abort();
        closed.tryComplete();
    }
}
