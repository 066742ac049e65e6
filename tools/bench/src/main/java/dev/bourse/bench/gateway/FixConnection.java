package dev.bourse.bench.gateway;

import dev.bourse.bench.gateway.OrderRequests.Trader;
import dev.bourse.fix.message.FixBody;
import dev.bourse.fix.message.FixFrames;
import dev.bourse.platform.time.Clock;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.TimeUnit;
import org.agrona.concurrent.IdleStrategy;
import org.agrona.concurrent.SleepingMillisIdleStrategy;
import quickfix.SessionID;
import quickfix.field.ClOrdID;
import quickfix.field.EncryptMethod;
import quickfix.field.ExecType;
import quickfix.field.HeartBtInt;
import quickfix.field.MsgType;
import quickfix.field.OrdType;
import quickfix.field.OrderQty;
import quickfix.field.Price;
import quickfix.field.Symbol;
import quickfix.field.TransactTime;
import quickfix.field.Username;

/** Sends buy orders over FIX 4.4. Each must trade at once, because its execution counts as its answer. */
final class FixConnection extends Connection {
    private static final int WINDOW = 128;
    private static final long TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(60);
    private static final int PREFIX = "8=FIX.4.4|9=".length();
    private static final int TRAILER = "10=000|".length();
    private static final byte[] TYPE = bytes("\00135=");
    private static final byte[] EXEC_TYPE = bytes("\001150=");

    private final FixFrames frames = new FixFrames(new SessionID("FIX.4.4", "BENCH", "BOURSE"));
    private final long[] dueNanos = new long[WINDOW];
    private final int symbols;
    private int nextNumber = 1;
    private int sent;
    private int answered;
    private boolean loggedOn;

    /** Connects and logs on. */
    FixConnection(int port, Trader trader, int symbols) throws IOException {
        super(port);
        this.symbols = symbols;
        write(frame(new FixBody(MsgType.LOGON)
                .put(EncryptMethod.FIELD, 0)
                .put(HeartBtInt.FIELD, 300)
                .put(Username.FIELD, trader.key())
                .put(quickfix.field.Password.FIELD, trader.secret().text())));
        IdleStrategy idle = new SleepingMillisIdleStrategy(1);
        long deadline = System.nanoTime() + TIMEOUT_NANOS;
        while (!loggedOn) {
            idle.idle(poll((due, status) -> {}));
            if (System.nanoTime() - deadline > 0) {
                throw new IOException("no Logon within 60 s");
            }
        }
    }

    @Override
    boolean hasRoom() {
        return inFlight() < WINDOW;
    }

    @Override
    int inFlight() {
        return sent - answered;
    }

    @Override
    void encode(ByteBuffer into, long due) {
        dueNanos[sent++ % WINDOW] = due;
        into.put(frame(new FixBody(MsgType.ORDER_SINGLE)
                .put(ClOrdID.FIELD, sent)
                .put(Symbol.FIELD, "S" + sent % symbols)
                .put(quickfix.field.Side.FIELD, '1')
                .put(OrderQty.FIELD, 1)
                .put(OrdType.FIELD, OrdType.LIMIT)
                .put(Price.FIELD, "100.00")
                .putTime(TransactTime.FIELD, Clock.SYSTEM.millis())));
    }

    @Override
    boolean decode(ByteBuffer from, AnswerListener listener) throws IOException {
        byte[] bytes = from.array();
        int start = from.position();
        int type = find(bytes, start + PREFIX, from.limit(), TYPE);
        int end = type < 0 ? Integer.MAX_VALUE : type + 1 + number(bytes, start + PREFIX) + TRAILER;
        if (end > from.limit()) {
            return false;
        }
        from.position(end);
        switch (bytes[type + TYPE.length]) {
            case '8' -> {
                byte execType = bytes[find(bytes, type, end, EXEC_TYPE) + EXEC_TYPE.length];
                if (execType == ExecType.TRADE || execType == ExecType.REJECTED) {
                    listener.onAnswer(dueNanos[answered++ % WINDOW], execType == ExecType.TRADE ? 201 : 422);
                }
            }
            case 'A' -> loggedOn = true;
            case '0', '1' -> {}
            default ->
                throw new IOException(
                        "unexpected message " + new String(bytes, start, end - start, StandardCharsets.ISO_8859_1));
        }
        return true;
    }

    private byte[] frame(FixBody body) {
        return bytes(frames.frame(body, nextNumber++, Clock.SYSTEM.millis()));
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.ISO_8859_1);
    }
}
