package dev.bourse.platform.http;

import dev.bourse.platform.config.Settings;
import dev.bourse.platform.http.limit.Address;
import dev.bourse.platform.http.problem.ErrorCode;
import dev.bourse.platform.http.problem.Problem;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.net.HostAndPort;
import java.util.List;
import java.util.Locale;

/**
 * The names by which a server may be called. A foreign page can point its own name at a server that only its visitor
 * can reach (DNS rebinding), and the browser then treats the server as part of that page. Nobody can do that with an IP
 * address or with {@code localhost}, so these are always allowed. Health probes and metric scrapers use such addresses.
 *
 * @param names {@code http.allowed-hosts}: further names without ports, or {@code *} for any
 */
public record AllowedHosts(List<String> names) {
    private static final String SETTING = "http.allowed-hosts";

    public AllowedHosts {
        names = names.stream().map(name -> name.toLowerCase(Locale.ROOT)).toList();
    }

    /** Reads the setting. A value that is not allowed becomes a fault of the settings. */
    public static AllowedHosts from(Settings settings) {
        List<String> names = settings.list(SETTING, List.of());
        for (String name : names) {
            if (!name.matches("\\*|[A-Za-z0-9._-]+") && !isAddress(name)) {
                settings.fault(
                        SETTING,
                        "must be * or a host name without scheme and port, such as bourse.example.org, but is '" + name
                                + "'");
            }
        }
        return new AllowedHosts(names);
    }

    /**
     * Checks the header {@code Host} of a request.
     *
     * @param listening the name or address on which the server listens, which is allowed, too
     * @throws Problem if the request has no allowed name, or several names
     */
    void check(HttpServerRequest request, String listening) {
        HostAndPort authority = request.authority();
        if (authority == null || request.headers().getAll(HttpHeaders.HOST).size() > 1) {
            throw Problem.of(ErrorCode.WRONG_HOST, "A request must have exactly one Host header")
                    .field("Host");
        }
        String host = authority.host().toLowerCase(Locale.ROOT);
        if (!host.equalsIgnoreCase(listening) && !allows(host)) {
            throw Problem.of(
                            ErrorCode.WRONG_HOST,
                            "The host name must be an IP address, localhost or a name in the setting " + SETTING
                                    + ", but is '" + host + "'")
                    .field("Host");
        }
    }

    private boolean allows(String host) {
        return host.equals("localhost") || names.contains(host) || names.contains("*") || isAddress(host);
    }

    private static boolean isAddress(String host) {
        return Address.find(host).isPresent();
    }
}
