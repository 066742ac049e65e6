package dev.bourse.platform.http;

import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * Requests that hide another request, which two servers can read differently. A server behind a proxy must not answer
 * the hidden request, because the proxy would send the answer to another client.
 */
public final class SmuggledRequests {
    private static final Pattern ANSWER = Pattern.compile("HTTP/1\\.[01] \\d{3} ");
    private static final String HIDDEN = "GET /hidden HTTP/1.1\r\nHost: 127.0.0.1\r\n\r\n";
    /** Closes the connection, so that the test does not wait for missing answers. */
    private static final String LAST = "GET /last HTTP/1.1\r\nHost: 127.0.0.1\r\nConnection: close\r\n\r\n";

    private SmuggledRequests() {}

    /**
     * Sends the requests to a server on loopback. Returns those whose hidden request was answered, with the number of
     * answers.
     */
    public static Map<String, Integer> answered(int port) throws IOException {
        Map<String, Integer> vulnerable = new LinkedHashMap<>();
        for (Map.Entry<String, String> request : requests().entrySet()) {
            int answers = answers(port, request.getValue() + LAST);
            if (answers > 2) {
                vulnerable.put(request.getKey(), answers);
            }
        }
        return vulnerable;
    }

    private static Map<String, String> requests() {
        String chunked = "Transfer-Encoding: chunked\r\n";
        Map<String, String> requests = new LinkedHashMap<>();
        requests.put("Content-Length and chunked", post("1.1", chunked, "0\r\n\r\n"));
        requests.put(
                "Content-Length and chunked, HTTP/1.0",
                post("1.0", "Connection: keep-alive\r\n" + chunked, "0\r\n\r\n"));
        requests.put(
                "chunked is not the last encoding",
                post("1.1", "Transfer-Encoding: chunked, identity\r\n", "0\r\n\r\n"));
        requests.put("unknown encoding", post("1.1", "Transfer-Encoding: xchunked\r\n", "0\r\n\r\n"));
        requests.put("space after the header name", post("1.1", "Transfer-Encoding : chunked\r\n", "0\r\n\r\n"));
        requests.put("two Content-Length headers", post("1.1", "Content-Length: 0\r\n", ""));
        requests.put(
                "chunk size above the range of int",
                "POST / HTTP/1.1\r\nHost: 127.0.0.1\r\n" + chunked + "\r\n100000004\r\ntest\r\n0\r\n\r\n" + HIDDEN);
        requests.put("control characters before a request", "GET / HTTP/1.1\r\nHost: 127.0.0.1\r\n\r\n\0\1" + HIDDEN);
        return requests;
    }

    /**
     * A request whose body ends before the hidden request by its header, and after it by its {@code Content-Length}.
     */
    private static String post(String version, String header, String end) {
        String body = end + HIDDEN;
        return "POST / HTTP/" + version + "\r\nHost: 127.0.0.1\r\nContent-Length: " + body.length() + "\r\n" + header
                + "\r\n" + body;
    }

    private static int answers(int port, String request) throws IOException {
        try (Socket socket = new Socket(InetAddress.ofLiteral("127.0.0.1"), port)) {
            socket.setSoTimeout(60_000);
            socket.getOutputStream().write(request.getBytes(StandardCharsets.ISO_8859_1));
            StringBuilder response = new StringBuilder();
            try {
                for (int read = socket.getInputStream().read();
                        read >= 0;
                        read = socket.getInputStream().read()) {
                    response.append((char) read);
                }
            } catch (java.net.SocketException reset) {
                // Answers before the reset count.
            }
            return (int) ANSWER.matcher(response).results().count();
        }
    }
}
