package dev.bourse.admin.alerts;

import static org.assertj.core.api.Assertions.assertThat;

import dev.bourse.platform.http.TestCertificates;
import dev.bourse.platform.http.limit.Address;
import dev.bourse.platform.http.limit.Network;
import dev.bourse.platform.time.Clock;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpClientOptions;
import io.vertx.core.http.HttpServerOptions;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.net.PemKeyCertOptions;
import io.vertx.core.net.PemTrustOptions;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A receiver with TLS, whose name only the resolver of the test knows. */
class WebhookClientIT {
    private static final String HOST = "hooks.example";
    private static final Vertx VERTX = Vertx.vertx();
    private static final List<String> RECEIVED = new CopyOnWriteArrayList<>();
    private static final Promise<Void> CUT_OFF = Promise.promise();
    private static final WebhookClient.Resolver LOOPBACK = host -> List.of(Address.parse("127.0.0.1"));
    private static String certificate;
    private static int port;

    @BeforeAll
    static void start(@TempDir Path folder) throws Exception {
        TestCertificates.create(folder, HOST);
        certificate = folder.resolve(HOST + ".crt").toString();
        PemKeyCertOptions keys = new PemKeyCertOptions()
                .setCertPath(certificate)
                .setKeyPath(folder.resolve(HOST + ".key").toString());
        port = VERTX.createHttpServer(new HttpServerOptions().setSsl(true).setKeyCertOptions(keys))
                .requestHandler(WebhookClientIT::answer)
                .listen(0, "127.0.0.1")
                .await()
                .actualPort();
    }

    @AfterAll
    static void stop() {
        VERTX.close().await();
    }

    @BeforeEach
    void forget() {
        RECEIVED.clear();
    }

    private static void answer(HttpServerRequest request) {
        RECEIVED.add(request.authority().host() + request.uri());
        switch (request.path()) {
            case "/moved" ->
                request.response()
                        .setStatusCode(307)
                        .putHeader("Location", "/inside")
                        .end();
            case "/endless" ->
                request.response()
                        .closeHandler(CUT_OFF::tryComplete)
                        .setChunked(true)
                        .write("more");
            default -> request.response().setStatusCode(204).end();
        }
    }

    @Test
    void theNameIsResolvedOnceAndTheCheckedAddressIsCalled() throws Exception {
        AtomicInteger lookups = new AtomicInteger();
        WebhookClient.Resolver rebinding =
                host -> List.of(Address.parse(lookups.incrementAndGet() == 1 ? "127.0.0.1" : "127.0.0.2"));

        assertThat(post(HOST, "/hook?key=a%20b", rebinding)).isEqualTo("true Status 204");
        assertThat(lookups).hasValue(1);
        assertThat(post(HOST, "/hook", rebinding)).startsWith("false The URL");
        assertThat(RECEIVED).containsExactly(HOST + "/hook?key=a%20b");
    }

    @Test
    void theCertificateMustBeThatOfTheName() throws Exception {
        assertThat(post("other.example", "/hook", LOOPBACK)).isEqualTo("false No trusted certificate");
        assertThat(RECEIVED).isEmpty();
    }

    @Test
    void aRedirectIsNotFollowed() throws Exception {
        assertThat(post(HOST, "/moved", LOOPBACK)).isEqualTo("false Status 307");
        assertThat(RECEIVED).containsExactly(HOST + "/moved");
    }

    @Test
    void aBodyIsNotRead() throws Exception {
        assertThat(post(HOST, "/endless", LOOPBACK)).isEqualTo("true Status 200");
        CUT_OFF.future().await(60, TimeUnit.SECONDS);
    }

    private static String post(String host, String path, WebhookClient.Resolver resolver) throws Exception {
        Context context = VERTX.getOrCreateContext();
        AlertBook.Webhook webhook = new AlertBook.Webhook(
                "https://" + host + ":" + port + path, "whsec_" + "A".repeat(32), Optional.empty());
        WebhookClient client = new WebhookClient(
                context,
                new WebhookTargets(List.of(Network.parse("127.0.0.1")), List.of()),
                resolver,
                new HttpClientOptions().setTrustOptions(new PemTrustOptions().addCertPath(certificate)),
                new WebhookClient.Timeouts(60_000, 60_000),
                Clock.SYSTEM);
        AlertBook.Outcome outcome = Future.<AlertBook.Outcome>future(done ->
                        context.runOnContext(own -> client.post(webhook, new SignedMessage("id", "{}"), true)
                                .onComplete(done)))
                .await(60, TimeUnit.SECONDS);
        return outcome.delivered() + " " + outcome.result();
    }
}
