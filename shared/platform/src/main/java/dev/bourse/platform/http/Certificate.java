package dev.bourse.platform.http;

import dev.bourse.platform.config.StartFailure;
import dev.bourse.platform.telemetry.Counter;
import dev.bourse.platform.telemetry.Telemetry;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpServer;
import io.vertx.core.net.KeyCertOptions;
import io.vertx.core.net.NetServer;
import io.vertx.core.net.PemKeyCertOptions;
import io.vertx.core.net.ServerSSLOptions;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.PrivateKey;
import java.security.Signature;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import javax.net.ssl.X509KeyManager;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A server's TLS certificate and key, read from two PEM files. When the files change, new connections use the new
 * certificate. If the new files are invalid, the server keeps the previous certificate. Call all methods on one
 * context.
 */
public final class Certificate {
    private static final Logger LOG = LoggerFactory.getLogger(Certificate.class);
    private static final long CHECK_INTERVAL_MILLIS = 10_000;
    private static final byte[] PROBE = {1, 2, 3};

    private final Vertx vertx;
    private final Path certificate;
    private final Path key;
    private final Counter renewals;
    private final List<Function<KeyCertOptions, Future<Boolean>>> servers = new ArrayList<>();
    private volatile boolean broken;
    private long timer = -1;
    private Pair current = Pair.NONE;
    private Pair rejected = Pair.NONE;

    /** The content of the two files. */
    private record Pair(Buffer certificate, Buffer key) {
        static final Pair NONE = new Pair(Buffer.buffer(), Buffer.buffer());
    }

    /** Does not read the files yet, see {@link #load}. */
    public Certificate(Vertx vertx, Path certificate, Path key, Telemetry telemetry) {
        this.vertx = vertx;
        this.certificate = certificate;
        this.key = key;
        renewals = telemetry.counter("certificate.renewals", "Certificates reloaded without a restart");
        telemetry.gauge(
                "certificate.broken",
                "1 if the certificate files are invalid",
                () -> broken ? 1 : 0,
                "file",
                certificate.toString());
    }

    /** Reads the files at the start. Fails with a {@link StartFailure} if they are invalid. */
    public Future<KeyCertOptions> load() {
        return vertx.executeBlocking(this::read)
                .compose(read -> vertx.executeBlocking(() -> validate(read))
                        .onSuccess(usable -> current = read)
                        .recover(failure -> Future.failedFuture(new StartFailure(problem(failure), failure))));
    }

    /**
     * Checks the files every 10 s, and updates the server when they change.
     *
     * @param options the server's other TLS options
     */
    public void renew(HttpServer server, ServerSSLOptions options) {
        renew(keys -> server.updateSSLOptions(options.copy().setKeyCertOptions(keys), true));
    }

    /** The same for a TCP server. Several servers can share a certificate. */
    public void renew(NetServer server, ServerSSLOptions options) {
        renew(keys -> server.updateSSLOptions(options.copy().setKeyCertOptions(keys), true));
    }

    private void renew(Function<KeyCertOptions, Future<Boolean>> server) {
        if (servers.isEmpty()) {
            timer = vertx.setPeriodic(CHECK_INTERVAL_MILLIS, due -> update());
        }
        servers.add(server);
    }

    /** Stops checking the files, for a server that closes before its verticle. */
    public void close() {
        vertx.cancelTimer(timer);
    }

    /** Checks the files once. The result is true if the servers now use a new certificate. */
    Future<Boolean> update() {
        return vertx.executeBlocking(this::read).compose(read -> {
            if (read.equals(current) || read.equals(rejected)) {
                broken = !read.equals(current);
                return Future.succeededFuture(false);
            }
            return vertx.executeBlocking(() -> validate(read))
                    .compose(usable -> Future.all(
                            servers.stream().map(server -> server.apply(usable)).toList()))
                    .map(updated -> {
                        current = read;
                        broken = false;
                        renewals.increment();
                        LOG.info("certificate {} changed, new connections use the new one", certificate);
                        return true;
                    })
                    .recover(failure -> {
                        rejected = read;
                        broken = true;
                        LOG.error("{}, the previous certificate stays in use", problem(failure));
                        return Future.succeededFuture(false);
                    });
        });
    }

    /** A missing file counts as empty, because it may be in the middle of being replaced. */
    private Pair read() throws IOException {
        return new Pair(content(certificate), content(key));
    }

    private static Buffer content(Path file) throws IOException {
        return Files.isReadable(file) ? Buffer.buffer(Files.readAllBytes(file)) : Buffer.buffer();
    }

    private String problem(Throwable failure) {
        return "the certificate " + certificate + " with the key " + key + " is invalid: " + failure.getMessage();
    }

    /** Checks that certificate and key match. Java accepts any pair, and then every TLS handshake fails. */
    private KeyCertOptions validate(Pair read) throws Exception {
        PemKeyCertOptions options =
                new PemKeyCertOptions().addCertValue(read.certificate()).addKeyValue(read.key());
        X509Certificate first = (X509Certificate) CertificateFactory.getInstance("X.509")
                .generateCertificate(new ByteArrayInputStream(read.certificate().getBytes()));
        String type = first.getPublicKey().getAlgorithm();
        X509KeyManager keys =
                (X509KeyManager) options.getKeyManagerFactory(vertx).getKeyManagers()[0];
        String[] names = keys.getServerAliases(type, null);
        if (names == null || !matches(first, keys.getPrivateKey(names[0]), type)) {
            throw new GeneralSecurityException("the key does not match the certificate");
        }
        return options;
    }

    private static boolean matches(X509Certificate certificate, PrivateKey key, String type)
            throws GeneralSecurityException {
        if (!key.getAlgorithm().equals(type)) {
            return false;
        }
        Signature signature = Signature.getInstance(
                switch (type) {
                    case "RSA" -> "SHA256withRSA";
                    case "EC" -> "SHA256withECDSA";
                    default -> type;
                });
        signature.initSign(key);
        signature.update(PROBE);
        byte[] signed = signature.sign();
        signature.initVerify(certificate.getPublicKey());
        signature.update(PROBE);
        return signature.verify(signed);
    }
}
