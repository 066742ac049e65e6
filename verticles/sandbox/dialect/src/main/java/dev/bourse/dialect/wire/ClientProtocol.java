package dev.bourse.dialect.wire;

/**
 * A way in which a client can talk to the sandbox.
 *
 * @param api the name of a dialect, or {@code bourse} for Bourse's own protocols
 * @param wireName the name in documents, such as {@code binance-rest}
 * @param ofBroker whether its dialect is that of a stock broker, whose requests have no signature and no time
 */
public record ClientProtocol(String api, String wireName, Reports reports, boolean ofBroker) {
    private static final String BOURSE = "bourse";

    public static final ClientProtocol BOURSE_REST = rest(BOURSE);
    public static final ClientProtocol BOURSE_SOCKET = socket(BOURSE, Reports.NUMBERED);
    public static final ClientProtocol BOURSE_MARKET_STREAM = marketStream(BOURSE);
    public static final ClientProtocol FIX = new ClientProtocol(BOURSE, "fix", Reports.NUMBERED);

    /** How the reports of orders come. */
    public enum Reports {
        NONE,
        /** A correct program relies on their order, so a late one holds up all that follow. */
        NUMBERED,
        /** Later messages may overtake a delayed one. */
        UNNUMBERED
    }

    private ClientProtocol(String api, String wireName, Reports reports) {
        this(api, wireName, reports, false);
    }

    /** The same protocol as that of a stock broker. */
    public ClientProtocol asBroker() {
        return new ClientProtocol(api, wireName, reports, true);
    }

    public static ClientProtocol rest(String api) {
        return new ClientProtocol(api, api + "-rest", Reports.NONE);
    }

    /** A WebSocket with the reports of orders. */
    public static ClientProtocol socket(String api, Reports reports) {
        return new ClientProtocol(api, api + "-socket", reports);
    }

    public static ClientProtocol marketStream(String api) {
        return new ClientProtocol(api, api + "-market-stream", Reports.NONE);
    }

    /** Whether the reports of orders can come this way. */
    public boolean hasReports() {
        return reports != Reports.NONE;
    }
}
