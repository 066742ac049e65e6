package dev.bourse.fix;

import static org.awaitility.Awaitility.await;

import dev.bourse.fix.TestVenue.Member;
import dev.bourse.fix.message.FixFramer;
import dev.bourse.fix.message.FixFrames;
import dev.bourse.platform.time.Clock;
import java.io.IOException;
import java.net.Socket;
import java.net.SocketException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import javax.net.SocketFactory;
import quickfix.SessionID;

/** A client that sends what a test says, and keeps its sequence number over connections. */
public final class FixWire implements AutoCloseable {
    static final Duration PATIENCE = Duration.ofSeconds(90);

    private final Member member;
    private final SessionID id;
    private FixFramer framer = new FixFramer();
    private Socket socket = new Socket();
    SocketFactory sockets = SocketFactory.getDefault();
    int next = 1;
    long skewMillis;

    /** A session of FIX 4.4 for orders. */
    public FixWire(Member member) {
        this(member, new SessionID("FIX.4.4", "CLIENT", "BOURSE"));
    }

    /** Any session. */
    public FixWire(Member member, SessionID id) {
        this.member = member;
        this.id = id;
    }

    /** Connects until a Logon gets an answer, and returns that. Further fields begin with a bar. */
    public String logOn(int port, String more) {
        int number = more.contains("141=Y") ? 1 : next;
        return await().until(
                        () -> {
                            socket = sockets.createSocket("127.0.0.1", port);
                            socket.setSoTimeout((int) PATIENCE.toMillis());
                            socket.setTcpNoDelay(true);
                            framer = new FixFramer();
                            next = number;
                            send("35=A|98=0|108=300|553=" + member.key() + "|554=" + member.secret()
                                    + (id.isFIXT() ? "|1137=9" : "") + more);
                            return read();
                        },
                        answer -> !answer.isEmpty());
    }

    /** Sends fields that begin with MsgType. */
    public FixWire send(String fields) throws IOException {
        String message = new FixFrames(id).frame(FixText.body(fields), next++, Clock.SYSTEM.millis() + skewMillis);
        socket.getOutputStream().write(message.getBytes(StandardCharsets.ISO_8859_1));
        return this;
    }

    /** Asserts that the next message has some fields, and returns it. */
    public String expect(String fields) throws IOException {
        String message = read();
        FixText.assertHas(message, fields);
        return message;
    }

    /** Asserts that no message comes before the answer to a TestRequest. */
    public void expectNothing() throws IOException {
        send("35=1|112=quiet").expect("35=0|112=quiet");
    }

    /** The next message that is no TestRequest, empty at the end of the connection. */
    public String read() throws IOException {
        byte[] bytes = new byte[4_096];
        String message = framer.next();
        while (message == null) {
            int length = socket.getInputStream().read(bytes);
            if (length < 0) {
                return "";
            }
            framer.add(new String(bytes, 0, length, StandardCharsets.ISO_8859_1));
            message = framer.next();
        }
        return FixFrames.field(message, 35).equals("1") ? read() : message;
    }

    /** Whether the connection ends without an answer to a message, or had ended before. */
    boolean endsAfter(String fields) throws IOException {
        try {
            return send(fields).read().isEmpty();
        } catch (SocketException reset) {
            return true;
        }
    }

    /** Ends the connection as the standard demands. */
    public void logOut() throws IOException {
        send("35=5").expect("35=5");
        close();
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }
}
