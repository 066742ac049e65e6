package dev.bourse.bench.gateway;

/** The measured server. */
enum ServerKind {
    /** The sockets and libraries of the gateway, with handlers that answer at once. */
    NULL,
    /** A gateway with a journaled node of the exchange in the same process. */
    GATEWAY,
    /** An order-entry process, which uses the node, the database and the query model of the {@link #GATEWAY}. */
    ORDER_ENTRY
}
