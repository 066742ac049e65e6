package dev.bourse.shared.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.bourse.shared.config.StartFailure;
import dev.bourse.shared.process.Program;
import dev.bourse.shared.telemetry.PrometheusTelemetry;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServer;
import io.vertx.core.http.HttpServerOptions;
import io.vertx.core.net.NetClient;
import io.vertx.core.net.NetClientOptions;
import io.vertx.core.net.NetSocket;
import io.vertx.core.net.ServerSSLOptions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.security.cert.X509Certificate;
import java.util.Base64;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CertificateTest {
    private static final String PASSWORD = "changeit";

    @TempDir
    private Path folder;

    private final Vertx vertx = Vertx.vertx();
    private final PrometheusTelemetry telemetry = new PrometheusTelemetry();

    @AfterEach
    void end() throws Exception {
        vertx.close().await(10, TimeUnit.SECONDS);
    }

    @Test
    @DisplayName("New connections use a renewed certificate, and an invalid one is ignored")
    void aRenewedCertificateNeedsNoRestart() throws Exception {
        pem("old");
        pem("new");
        install("old", "old");
        Certificate certificate = certificate();

        HttpServer server = await(certificate
                .load()
                .compose(loaded -> vertx.createHttpServer(
                                new HttpServerOptions().setSsl(true).setKeyCertOptions(loaded))
                        .requestHandler(request -> request.response().end())
                        .listen(0, "127.0.0.1")));
        certificate.renew(server, new ServerSSLOptions());
        assertThat(served(server)).isEqualTo("CN=old");

        install("new", "old");
        assertThat(await(certificate.update())).isFalse();
        assertThat(served(server)).isEqualTo("CN=old");
        assertThat(telemetry.scrape()).contains("bourse_certificate_broken 1");

        install("new", "new");
        await(certificate.update());
        assertThat(served(server)).isEqualTo("CN=new");
        assertThat(telemetry.scrape())
                .contains("bourse_certificate_broken 0")
                .containsPattern("bourse_certificate_renewals_total [1-9]");
    }

    @Test
    @DisplayName("A server does not start with the key of another certificate")
    void anInvalidPairIsRejectedAtTheStart() throws Exception {
        pem("one");
        pem("other");
        install("one", "other");
        assertThatThrownBy(() -> await(certificate().load()))
                .hasRootCauseMessage("the key does not belong to the certificate")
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
        NetSocket socket = await(client.connect(server.actualPort(), "127.0.0.1"));
        String name = ((X509Certificate) socket.sslSession().getPeerCertificates()[0])
                .getSubjectX500Principal()
                .getName();
        await(client.close());
        return name;
    }

    private static <T> T await(Future<T> future) throws Exception {
        return future.await(20, TimeUnit.SECONDS);
    }

    /** Writes PEM files of a new self-signed certificate, created by the JDK's keytool. */
    private void pem(String name) throws Exception {
        Path store = folder.resolve(name + ".p12");
        Program.runOrThrow(
                Path.of(System.getProperty("java.home"), "bin", "keytool").toString(),
                "-J-XX:TieredStopAtLevel=1",
                "-genkeypair",
                "-alias",
                name,
                "-dname",
                "CN=" + name,
                "-keyalg",
                "EC",
                "-storetype",
                "PKCS12",
                "-storepass",
                PASSWORD,
                "-keystore",
                store.toString());
        KeyStore keys = KeyStore.getInstance(store.toFile(), PASSWORD.toCharArray());
        write(name + ".crt", "CERTIFICATE", keys.getCertificate(name).getEncoded());
        write(
                name + ".key",
                "PRIVATE KEY",
                keys.getKey(name, PASSWORD.toCharArray()).getEncoded());
    }

    private void write(String file, String kind, byte[] content) throws IOException {
        Files.writeString(
                folder.resolve(file),
                "-----BEGIN " + kind + "-----\n" + Base64.getMimeEncoder().encodeToString(content) + "\n-----END "
                        + kind + "-----\n");
    }
}
