package dev.bourse.alpaca.protocol;

import dev.bourse.dialect.Caller;
import dev.bourse.dialect.DialectSocket;
import dev.bourse.platform.http.socket.WebSocketConnection;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The calls of the API by method and path. Trading and market data share one address, because their paths differ. */
public final class CallTable {
    /** The status of an answer without a body. */
    public static final int NO_CONTENT = 204;

    /** Clients can put this before each path. A sandbox needs it where another API on its port has the same path. */
    private static final String PREFIX = "/alpaca";

    private static final Pattern MARKET_DATA = Pattern.compile("/(v2/stocks|v1beta\\d|v1/corporate-actions)(/.*)?");

    private final List<Entry> entries = new ArrayList<>();
    private final Map<String, SocketCall> sockets = new HashMap<>();

    /** Reads a request. It changes nothing, so that the request can still be refused for a field that was not read. */
    @FunctionalInterface
    public interface RestCall {
        /** Returns what the request asks for, or throws its error. */
        Action read(AlpacaRequest request);
    }

    /** What a valid request does. */
    @FunctionalInterface
    public interface Action {
        /** Returns the result as a JSON value. */
        Future<?> run();

        /** The action of a request whose result is known already. */
        static Action answering(Object result) {
            return () -> Future.succeededFuture(result);
        }
    }

    /** Creates the client of a new WebSocket. */
    @FunctionalInterface
    public interface SocketCall {
        /** Gets the key of the handshake, which nothing has checked, and which is mostly empty. */
        DialectSocket open(WebSocketConnection connection, Caller anonymous, AlpacaKey key);
    }

    /** The call of a request, with the status of its success and the variable of its path. */
    public record Found(RestCall call, int status, String variable) {}

    private record Entry(Pattern route, int status, RestCall call) {}

    /**
     * Adds a call. The first one that matches a request gets it.
     *
     * @param route such as {@code GET /v2/assets/{}}
     */
    public CallTable put(String route, RestCall call) {
        return put(route, 200, call);
    }

    /** Adds a call whose success has another status than 200. */
    public CallTable put(String route, int status, RestCall call) {
        entries.add(new Entry(Pattern.compile(route.replace("{}", "([^/]+)")), status, call));
        return this;
    }

    /** Adds a WebSocket. */
    public CallTable putSocket(String path, SocketCall call) {
        sockets.put(path, call);
        return this;
    }

    /** Fails if there is no such call. */
    public Found find(String method, String path) {
        String route = method + " " + path;
        for (Entry entry : entries) {
            Matcher match = entry.route.matcher(route);
            if (match.matches()) {
                String variable = match.groupCount() == 0 ? "" : AlpacaFields.unescape(match.group(1));
                return new Found(entry.call, entry.status, variable);
            }
        }
        throw AlpacaError.unknownCall(route);
    }

    /** Fails if there is no WebSocket at a path. */
    public SocketCall socket(String path) {
        return Optional.ofNullable(sockets.get(withoutPrefix(path)))
                .orElseThrow(() -> AlpacaError.unknownCall("the WebSocket " + withoutPrefix(path)));
    }

    /** A path as Alpaca has it, and without a slash at its end. */
    public static String withoutPrefix(String path) {
        String own = path.startsWith(PREFIX + "/") ? path.substring(PREFIX.length()) : path;
        return own.endsWith("/") ? own.substring(0, own.length() - 1) : own;
    }

    /** Whether the path of a REST call is one of the Market Data API. */
    public static boolean isMarketData(String path) {
        return MARKET_DATA.matcher(withoutPrefix(path)).matches();
    }

    /** Whether the path of a WebSocket is that of the updates of orders. */
    public static boolean isTradingStream(String path) {
        return withoutPrefix(path).equals("/stream");
    }
}
