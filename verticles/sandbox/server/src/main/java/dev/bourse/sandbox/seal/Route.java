package dev.bourse.sandbox.seal;

import dev.bourse.platform.config.HostPort;

/**
 * A server that exists in a sealed network.
 *
 * @param server the name or address, and the port, that a program calls
 */
record Route(Kind kind, HostPort server) {
    /** Where its connections lead. */
    enum Kind {
        /** To the sandbox, after the relay has spoken TLS as the venue. */
        VENUE,
        /** To the sandbox, as they are. */
        SANDBOX,
        /** To the server that has the same name and port outside. */
        OUTSIDE
    }

    static Route decode(String text) {
        String[] parts = text.split("=", 2);
        return new Route(Kind.valueOf(parts[0]), HostPort.parse(parts[1]));
    }

    String encode() {
        return kind + "=" + server;
    }
}
