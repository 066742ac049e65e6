package dev.bourse.gateway;

import dev.bourse.platform.config.HostPort;
import dev.bourse.platform.http.Origin;
import java.nio.file.Path;
import java.util.Optional;

/**
 * The address of a gateway for programs on the same machine.
 *
 * @param certificate the gateway's certificate, empty if it does not use TLS
 */
public record GatewayEndpoint(String host, int port, Optional<Path> certificate) {
    /** The address as an origin, empty if the host cannot be part of a URL. */
    public Optional<Origin> origin() {
        return Origin.of((certificate.isPresent() ? "https://" : "http://") + new HostPort(host, port));
    }

    static GatewayEndpoint of(GatewayOptions options, int port) {
        return new GatewayEndpoint(
                options.address().local().host(), port, options.tls().map(GatewayOptions.Tls::certificate));
    }
}
