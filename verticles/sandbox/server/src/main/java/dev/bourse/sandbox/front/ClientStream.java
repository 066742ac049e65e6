package dev.bourse.sandbox.front;

import dev.bourse.dialect.wire.ClientProtocol;
import io.vertx.core.Future;
import java.util.ArrayDeque;
import java.util.Deque;

/** A WebSocket or a FIX connection of a client, on which messages can be held back in their order. */
public abstract class ClientStream {
    /** A venue drops a client when more than this is held back for it. */
    private static final int MAX_HELD_CHARACTERS = 16 << 20;

    private final ClientProtocol protocol;
    private final Deque<Runnable> held = new ArrayDeque<>();
    private FaultInjector owner;
    private long heldCharacters;
    private int holds;
    private long gapEndNanos;
    private boolean open = true;
    private boolean halfOpen;

    ClientStream(ClientProtocol protocol, FaultInjector owner) {
        this.protocol = protocol;
        this.owner = owner;
    }

    /** Sends a message to the client, if it is still connected. */
    abstract void send(String text);

    /** Sends a message a second time. */
    void sendAgain(String text) {
        send(text);
    }

    /** Drops a message, as if it were lost in transit. */
    void lose(String text) {}

    /** Announces the end as the protocol does, and closes. */
    public abstract void shutDown();

    /** Closes both sockets without sending the client a message. */
    abstract void closeSockets();

    public final ClientProtocol protocol() {
        return protocol;
    }

    final FaultInjector owner() {
        return owner;
    }

    /** A connection belongs to the trader of its port, until it shows the key of another. */
    final void belongTo(FaultInjector trader) {
        if (!trader.equals(owner)) {
            owner.disconnected(this, /* byClient= */ true);
            owner = trader;
            owner.connected(this);
        }
    }

    final boolean isOpen() {
        return open;
    }

    final boolean isHeld() {
        return holds > 0 && open;
    }

    /** Drops reports and market updates until this monotonic time. */
    public final void loseAllUntil(long nanos) {
        gapEndNanos = nanos;
    }

    final boolean losesAt(long nanos) {
        return nanos < gapEndNanos;
    }

    /** Holds back all messages, and delivers them in order when {@code end} completes. */
    public final void holdUntil(Future<?> end) {
        holds++;
        end.onComplete(ended -> {
            holds--;
            release();
        });
    }

    /** Delivers nothing until then, like a TCP connection whose other end has vanished. */
    public void halfOpenUntil(Future<?> end) {
        halfOpen = true;
        holdUntil(end.andThen(_ -> halfOpen = false));
    }

    /** Call it when the client writes. On a half-open connection, that loses the data and provokes a reset. */
    final boolean resetIfHalfOpen() {
        if (halfOpen) {
            abort();
        }
        return halfOpen;
    }

    /** Sends a message now, or after those that are held back. */
    final void inTurn(String text, Runnable sending) {
        held.add(sending);
        heldCharacters += text.length();
        if (heldCharacters > MAX_HELD_CHARACTERS) {
            abort();
        }
        release();
    }

    /** Breaks the connection without a closing message. */
    public final void abort() {
        if (end(/* byClient= */ false)) {
            closeSockets();
        }
    }

    /** Notes that the connection ends. False if it had ended before. */
    final boolean end(boolean byClient) {
        if (!open) {
            return false;
        }
        open = false;
        release();
        owner.disconnected(this, byClient);
        return true;
    }

    private void release() {
        while (!isHeld() && !held.isEmpty()) {
            heldCharacters = 0;
            held.removeFirst().run();
        }
    }
}
