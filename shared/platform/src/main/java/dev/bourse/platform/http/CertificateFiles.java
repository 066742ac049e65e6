package dev.bourse.platform.http;

import dev.bourse.platform.config.Settings;
import dev.bourse.platform.telemetry.Telemetry;
import io.vertx.core.Vertx;
import java.nio.file.Path;
import java.util.Optional;

/** The PEM files of a server's TLS certificate and private key. */
public record CertificateFiles(Path certificate, Path key) {

    /** Reads {@code PREFIX.tls-certificate} and {@code PREFIX.tls-key}. Empty if the server does not use TLS. */
    public static Optional<CertificateFiles> from(Settings settings, String prefix) {
        Optional<Path> certificate = settings.readableFile(prefix + ".tls-certificate");
        Optional<Path> key = settings.readableFile(prefix + ".tls-key");
        if (certificate.isPresent() != key.isPresent()) {
            settings.fault(
                    prefix + (certificate.isPresent() ? ".tls-key" : ".tls-certificate"),
                    "is missing, the certificate and key must be set together");
        }
        return certificate.flatMap(file -> key.map(keyFile -> new CertificateFiles(file, keyFile)));
    }

    public Certificate open(Vertx vertx, Telemetry telemetry) {
        return new Certificate(vertx, certificate, key, telemetry);
    }
}
