package dev.bourse.platform.config;

/**
 * The address of a server.
 *
 * @param host a name or an address, not empty
 * @param port 0 to 65535. A server with port 0 gets any free port
 */
public record HostPort(String host, int port) {
    /** @throws IllegalArgumentException if the host is empty or the port out of range */
    public HostPort {
        if (host.isBlank()) {
            throw new IllegalArgumentException("host must be a name or an address, but is empty");
        }
        if (port < 0 || port > 65535) {
            throw new IllegalArgumentException("port must be from 0 to 65535, but is '" + port + "'");
        }
    }

    /**
     * Reads {@code host:port}, or {@code [address]:port} for IPv6.
     *
     * @throws IllegalArgumentException if the text is not such an address
     */
    public static HostPort parse(String text) {
        int colon = text.lastIndexOf(':');
        if (colon <= 0 || (text.indexOf(':') != colon && !text.startsWith("["))) {
            throw new IllegalArgumentException("'" + text + "' is not host:port");
        }
        String host = text.substring(0, colon);
        if (host.startsWith("[") && host.endsWith("]")) {
            host = host.substring(1, host.length() - 1);
        }
        try {
            return new HostPort(host, Integer.parseInt(text.substring(colon + 1)));
        } catch (NumberFormatException notANumber) {
            throw new IllegalArgumentException("'" + text + "' is not host:port", notANumber);
        }
    }

    /** The address with the port that a server with port 0 got. */
    public HostPort withPort(int actual) {
        return new HostPort(host, actual);
    }

    /** The address for clients on this machine. It is loopback if the server listens on all addresses. */
    public HostPort local() {
        return host.equals("0.0.0.0") || host.equals("::") ? new HostPort("127.0.0.1", port) : this;
    }

    @Override
    public String toString() {
        return (host.indexOf(':') >= 0 ? "[" + host + "]" : host) + ":" + port;
    }
}
