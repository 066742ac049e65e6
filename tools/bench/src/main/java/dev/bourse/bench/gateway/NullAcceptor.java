package dev.bourse.bench.gateway;

import dev.bourse.fix.message.FixBody;
import dev.bourse.fix.message.FixFramer;
import dev.bourse.fix.message.FixFrames;
import dev.bourse.platform.time.Clock;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.net.NetServer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.stream.Stream;
import quickfix.SessionID;
import quickfix.field.ExecType;
import quickfix.field.MsgType;
import quickfix.field.Text;

/**
 * One connection of a FIX server that answers each order at once with two reports, and stores nothing. It has the
 * sockets of the real one.
 */
final class NullAcceptor {
    private static final SessionID SESSION = new SessionID("FIX.4.4", "BOURSE", "BENCH");
    private static final FixFrames FRAMES = new FixFrames(SESSION);
    /** About as long as real reports. */
    private static final List<FixBody> REPORTS = Stream.of(ExecType.NEW, ExecType.TRADE)
            .map(type -> new FixBody(MsgType.EXECUTION_REPORT)
                    .put(ExecType.FIELD, type.charValue())
                    .put(Text.FIELD, "x".repeat(150)))
            .toList();

    private final FixFramer framer = new FixFramer();
    private Buffer answers = Buffer.buffer();
    private int nextNumber = 1;

    private NullAcceptor() {}

    /** Starts a server on a free port of the loopback address. */
    static Future<Integer> start(Vertx vertx, Executor journal) {
        return vertx.createNetServer()
                .connectHandler(socket -> {
                    NullAcceptor connection = new NullAcceptor();
                    socket.exceptionHandler(reset -> socket.close());
                    socket.handler(bytes -> journal.execute(() -> socket.write(connection.answer(bytes))));
                })
                .listen(0, "127.0.0.1")
                .map(NetServer::actualPort);
    }

    private Buffer answer(Buffer bytes) {
        answers = Buffer.buffer();
        framer.add(bytes.toString(StandardCharsets.ISO_8859_1));
        for (String message = framer.next(); message != null; message = framer.next()) {
            if (nextNumber == 1) {
                send(new FixBody(MsgType.LOGON));
            } else {
                REPORTS.forEach(this::send);
            }
        }
        return answers;
    }

    private void send(FixBody body) {
        String message = FRAMES.frame(body, nextNumber++, Clock.SYSTEM.millis());
        answers.appendBytes(message.getBytes(StandardCharsets.ISO_8859_1));
    }
}
