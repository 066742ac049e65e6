package dev.bourse.platform.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.bourse.platform.config.StartFailure;
import dev.bourse.platform.telemetry.PrometheusTelemetry;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServer;
import io.vertx.core.http.HttpServerOptions;
import io.vertx.core.net.NetClient;
import io.vertx.core.net.NetClientOptions;
import io.vertx.core.net.NetSocket;
import io.vertx.core.net.ServerSSLOptions;
import io.vertx.junit5.VertxExtension;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

@ExtendWith(VertxExtension.class)
class CertificateIT {

    @TempDir
    private Path folder;

    private Vertx vertx;
    private final PrometheusTelemetry telemetry = new PrometheusTelemetry();

    @BeforeEach
    void start(Vertx vertx) {
        this.vertx = vertx;
    }

    @Test
    @DisplayName("New connections use a renewed certificate, and an invalid one is ignored")
    void aRenewedCertificateNeedsNoRestart() throws Exception {
        TestCertificates.create(folder, "old");
        TestCertificates.create(folder, "new");
        install("old", "old");
        Certificate certificate = certificate();

        HttpServer server = certificate
                .load()
                .compose(loaded -> vertx.createHttpServer(
                                new HttpServerOptions().setSsl(true).setKeyCertOptions(loaded))
                        .requestHandler(request -> request.response().end())
                        .listen(0, "127.0.0.1"))
                .await();
        certificate.renew(server, new ServerSSLOptions());
        assertThat(served(server)).isEqualTo("CN=old");

        install("new", "old");
        assertThat(certificate.update().await()).isFalse();
        assertThat(served(server)).isEqualTo("CN=old");
        assertThat(telemetry.scrape()).containsPattern("bourse_certificate_broken.*tls.crt.. 1");

        install("new", "new");
        certificate.update().await();
        assertThat(served(server)).isEqualTo("CN=new");
        assertThat(telemetry.scrape())
                .containsPattern("bourse_certificate_broken.*tls.crt.. 0")
                .containsPattern("bourse_certificate_renewals_total [1-9]");
    }

    @Test
    @DisplayName("A server does not start with the key of another certificate")
    void anInvalidPairIsRejectedAtTheStart() throws Exception {
        TestCertificates.create(folder, "one");
        TestCertificates.create(folder, "other");
        install("one", "other");
        assertThatThrownBy(() -> certificate().load().await())
                .hasRootCauseMessage("the key does not match the certificate")
                .isInstanceOf(StartFailure.class);
    }

    private Certificate certificate() {
        return new Certificate(vertx, folder.resolve("tls.crt"), folder.resolve("tls.key"), telemetry);
    }

    private void install(String certificate, String key) throws IOException {
        Files.writeString(folder.resolve("tls.crt"), Files.readString(folder.resolve(certificate + ".crt")));
        Files.writeString(folder.resolve("tls.key"), Files.readString(folder.resolve(key + ".key")));
    }

    private String served(HttpServer server) throws Exception {
        NetClient client = vertx.createNetClient(
                new NetClientOptions().setSsl(true).setTrustAll(true).setHostnameVerificationAlgorithm(""));
        NetSocket socket = client.connect(server.actualPort(), "127.0.0.1").await();
        String name = ((X509Certificate) socket.sslSession().getPeerCertificates()[0])
                .getSubjectX500Principal()
                .getName();
        client.close().await();
        return name;
    }
}
