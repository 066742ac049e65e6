package dev.bourse.platform.http;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;

/** Connections from loopback that send what a test says, and then stay open. */
public final class Strangers implements AutoCloseable {
    /** The headers that open a WebSocket. */
    public static final String UPGRADE = "Upgrade: websocket\r\nConnection: Upgrade\r\n"
            + "Sec-WebSocket-Key: AAAAAAAAAAAAAAAAAAAAAA==\r\nSec-WebSocket-Version: 13";

    private static final int PATIENCE_MILLIS = 60_000;
    private static final int CLOSE_FRAME = 0x88;

    private final int port;
    private final List<Socket> sockets = new CopyOnWriteArrayList<>();

    public Strangers(int port) {
        this.port = port;
    }

    /** The head of a request to localhost, from a line such as {@code GET /} and further headers. */
    public static String head(String request, String... headers) {
        return request + " HTTP/1.1\r\nHost: localhost\r\n"
                + String.join(
                        "", Stream.of(headers).map(header -> header + "\r\n").toList()) + "\r\n";
    }

    /** A request whose body never ends. */
    public static String unfinished(String request, String... headers) {
        return head(request, headers).stripTrailing()
                + "\r\nContent-Type: application/json\r\nContent-Length: 1000\r\n\r\n{";
    }

    /** Opens a connection and sends a text. */
    public Socket open(String text) {
        try {
            Socket socket = new Socket(InetAddress.getLoopbackAddress(), port);
            sockets.add(socket);
            socket.setSoTimeout(PATIENCE_MILLIS);
            socket.getOutputStream().write(text.getBytes(US_ASCII));
            return socket;
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    /** Opens many connections, each with the same text. */
    public List<Socket> open(int count, String text) {
        return Stream.generate(() -> open(text)).limit(count).toList();
    }

    /** Sends a request on a new connection, and returns the status of its answer. */
    public int status(String request) {
        return status(open(request));
    }

    /** Reads the status of the first answer on a connection. */
    public static int status(Socket socket) {
        try {
            return Integer.parseInt(new String(socket.getInputStream().readNBytes(12), US_ASCII).substring(9));
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    /** Waits until the server has closed a connection, and returns what it has sent. Fails after a minute. */
    public static String untilClosed(Socket socket) {
        try {
            return new String(socket.getInputStream().readAllBytes(), US_ASCII);
        } catch (SocketTimeoutException open) {
            throw new AssertionError("the connection is still open", open);
        } catch (IOException reset) {
            return "";
        }
    }

    /** As {@link #untilClosed}, and answers the close frame of a WebSocket, for which a server would wait 10 s. */
    public static String untilSocketClosed(Socket socket) {
        StringBuilder received = new StringBuilder();
        try {
            InputStream in = socket.getInputStream();
            for (int read = in.read(); read >= 0 && read != CLOSE_FRAME; read = in.read()) {
                received.append((char) read);
            }
            socket.getOutputStream().write(new byte[] {(byte) CLOSE_FRAME, (byte) 0x80, 0, 0, 0, 0});
        } catch (SocketTimeoutException open) {
            throw new AssertionError("the WebSocket is still open", open);
        } catch (IOException reset) {
            // The server has not waited for the answer.
        }
        return received + untilClosed(socket);
    }

    @Override
    public void close() {
        try {
            for (Socket socket : sockets) {
                socket.close();
            }
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }
}
