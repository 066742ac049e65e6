package dev.bourse.data.feed;

import dev.bourse.data.vendor.TcpAnswers;
import dev.bourse.data.vendor.TcpSession;
import dev.bourse.data.vendor.Vendor;
import dev.bourse.data.vendor.VendorRecordHandler;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.net.NetSocket;
import org.jspecify.annotations.Nullable;

/**
 * The connection of one vendor. Passes received bytes to its session and sends the answers, with back-pressure in both
 * directions.
 */
final class TcpConnection implements TcpAnswers {
    private static final int MAX_LINE_BYTES = 256;

    private final TcpFeed feed;
    private final NetSocket socket;
    private final TcpSession session;
    private final Runnable onRoom = this::resume;
    private Buffer answers = Buffer.buffer();
    private boolean ended;
    private boolean paused;
    private long receivedMillis;
    private long lineMillis;

    TcpConnection(TcpFeed feed, NetSocket socket, VendorRecordHandler records) {
        this.feed = feed;
        this.socket = socket;
        this.session = new TcpSession(records, feed.vendors(), feed.tokens(), this, MAX_LINE_BYTES);
        this.receivedMillis = now();
        this.lineMillis = receivedMillis;
        socket.handler(this::received);
        socket.drainHandler(drained -> proceed(true));
        socket.closeHandler(closed -> close(false));
        socket.exceptionHandler(broken -> socket.close());
    }

    @Override
    public void line(String line) {
        answers.appendString(line).appendString("\n");
    }

    @Override
    public void close() {
        close(true);
    }

    @Override
    public void greeted(Vendor vendor) {
        feed.greeted(vendor, this);
    }

    /** Acknowledges the records that became durable. */
    void acknowledge() {
        if (!ended) {
            session.acknowledge();
            flush();
        }
    }

    /** Asks for the records that were not acknowledged, since they may be lost. */
    void requestAgain() {
        if (!ended) {
            session.requestAgain();
            flush();
        }
    }

    /** Sends a last line and closes the connection. */
    void end(String lastLine) {
        line(lastLine);
        close(true);
    }

    /** Closes the connection if it was idle for too long, or if a line or the greeting took too long. */
    void closeIfSlow(long now, long idleLimit, long lineLimit) {
        if (paused) {
            return;
        }
        boolean unfinished = session.unfinished() || !session.greeted();
        if (unfinished && now - lineMillis > lineLimit) {
            end("ERROR line_timeout a line must end within " + lineLimit + " ms");
        } else if (now - receivedMillis > idleLimit) {
            end("ERROR idle_timeout no data for " + idleLimit + " ms, send PING to keep the connection alive");
        }
    }

    private void received(Buffer bytes) {
        receivedMillis = now();
        if (!session.unfinished() && session.greeted()) {
            lineMillis = receivedMillis;
        }
        session.receive(bytes.getBytes());
        proceed(true);
    }

    private void resume() {
        proceed(true);
    }

    /** Processes the received lines, unless the vendor does not read its answers. */
    private void proceed(boolean mayAddFirst) {
        if (ended) {
            return;
        }
        if (socket.writeQueueFull()) {
            pauseReading();
            return;
        }
        feed.refresh();
        boolean mayAdd = feed.context().instruments().mayAdd();
        int before = session.processed();
        TcpSession.Progress progress = session.proceed(mayAdd, mayAdd && mayAddFirst);
        if (session.processed() != before) {
            lineMillis = now();
        }
        flush();
        Vendor sender = session.vendor();
        if (sender != null) {
            feed.storeProgress(sender);
        }
        switch (progress) {
            case GREETING -> greet(sender);
            case DONE -> resumeReading();
            case NO_ROOM -> {
                pauseReading();
                feed.whenRoom(onRoom);
            }
            case NEW_SYMBOL -> {
                pauseReading();
                feed.context()
                        .instruments()
                        .addAll(session::newSymbols)
                        .onComplete(added -> proceed(added.succeeded()));
            }
            case CLOSED -> {}
        }
    }

    private void greet(@Nullable Vendor sender) {
        if (sender == null) {
            return;
        }
        pauseReading();
        feed.loadProgress(sender, true)
                .onSuccess(loaded -> {
                    session.welcome();
                    proceed(true);
                })
                .onFailure(unknown -> end("ERROR vendor your last sequence number is unavailable, please reconnect"));
    }

    private void pauseReading() {
        paused = true;
        socket.pause();
    }

    private void resumeReading() {
        if (paused) {
            paused = false;
            receivedMillis = now();
            lineMillis = receivedMillis;
            socket.resume();
        }
    }

    private void flush() {
        if (answers.length() > 0) {
            socket.write(answers);
            answers = Buffer.buffer();
        }
    }

    private void close(boolean closeSocket) {
        if (ended) {
            return;
        }
        ended = true;
        feed.forget(onRoom);
        feed.ended(this);
        if (closeSocket) {
            flush();
            socket.end();
        }
    }

    private long now() {
        return feed.context().node().clock().monotonicMillis();
    }
}
