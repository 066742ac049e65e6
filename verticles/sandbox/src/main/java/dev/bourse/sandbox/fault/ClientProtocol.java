package dev.bourse.sandbox.fault;

/** The ways in which a client with faults can talk to the sandbox. */
public enum ClientProtocol {
    BINANCE_REST,
    /** The WebSocket API, with user data. */
    BINANCE_SOCKET,
    BINANCE_MARKET_STREAM,
    BOURSE_REST,
    BOURSE_SOCKET,
    BOURSE_MARKET_STREAM,
    FIX;

    /** The name in documents, such as {@code binance-rest}. */
    public String word() {
        return ScriptItem.word(this);
    }

    /** Whether the reports of orders can come this way. */
    public boolean hasReports() {
        return this == BINANCE_SOCKET || this == BOURSE_SOCKET || this == FIX;
    }
}
