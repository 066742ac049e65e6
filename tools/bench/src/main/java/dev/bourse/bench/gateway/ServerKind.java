package dev.bourse.bench.gateway;

/** The measured server. */
enum ServerKind {
    /** HTTP server with the libraries of the gateway, and a handler that answers at once. */
    NULL("null handler"),
    /** The same, with validation of requests. */
    CONTRACT("null, contract"),
    /** Gateway with an exchange without journal in the same process. */
    CORE("gateway, core"),
    /** Gateway with a journaled node of the exchange in the same process. */
    GATEWAY("gateway, journaled");

    private final String label;

    ServerKind(String label) {
        this.label = label;
    }

    /** Name in the printed table. */
    String label() {
        return label;
    }

    /** Returns whether the server is a gateway with users, accounts and a market. */
    boolean isGateway() {
        return this == CORE || this == GATEWAY;
    }
}
