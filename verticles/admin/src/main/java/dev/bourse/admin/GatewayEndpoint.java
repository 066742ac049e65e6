package dev.bourse.admin;

import dev.bourse.platform.config.HostPort;
import dev.bourse.platform.http.CertificateFiles;
import dev.bourse.platform.http.Origin;
import io.vertx.core.http.HttpClientOptions;
import io.vertx.core.net.PemTrustOptions;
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

    /** Options for a client that calls this gateway, and trusts its certificate only. */
    public HttpClientOptions clientOptions() {
        HttpClientOptions options = new HttpClientOptions().setDefaultHost(host).setDefaultPort(port);
        certificate.ifPresent(file -> options.setSsl(true)
                .setVerifyHost(false)
                .setTrustOptions(new PemTrustOptions().addCertPath(file.toString())));
        return options;
    }

    /** The endpoint of a gateway that listens on this port. */
    public static GatewayEndpoint of(AdminOptions options, int port) {
        return new GatewayEndpoint(
                options.address().local().host(), port, options.tls().map(CertificateFiles::certificate));
    }
}
