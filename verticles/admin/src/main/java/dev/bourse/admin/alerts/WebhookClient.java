package dev.bourse.admin.alerts;

import dev.bourse.admin.alerts.AlertBook.Outcome;
import dev.bourse.platform.access.WebhookSecret;
import dev.bourse.platform.http.limit.Address;
import dev.bourse.platform.http.limit.Network;
import dev.bourse.platform.http.problem.Problem;
import dev.bourse.platform.time.Clock;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.http.HttpClientAgent;
import io.vertx.core.http.HttpClientOptions;
import io.vertx.core.http.HttpClientRequest;
import io.vertx.core.http.HttpClientResponse;
import io.vertx.core.http.PoolOptions;
import io.vertx.core.http.RequestOptions;
import io.vertx.core.net.SocketAddress;
import java.io.IOException;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.net.URI;
import java.util.List;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;
import javax.net.ssl.SSLException;

/**
 * Calls addresses that users have chosen. It resolves the name once for each request, and connects to the very address
 * that it has checked, so that a second answer of the DNS cannot lead elsewhere. It follows no redirect, and reads no
 * body. Runs on the gateway's context.
 */
final class WebhookClient {
    private static final int MAX_CONNECTIONS = 64;

    private final Context context;
    private final WebhookTargets targets;
    private final Resolver resolver;
    private final Timeouts timeouts;
    private final Clock clock;
    private final HttpClientAgent http;
    /** A lookup cannot be cancelled, and a hostile name server can stall it, so lookups run on threads of their own. */
    private final Semaphore verifiedLookups = new Semaphore(128);

    private final Semaphore otherLookups = new Semaphore(64);

    /** Finds the addresses of a host. It blocks. */
    @FunctionalInterface
    interface Resolver {
        Resolver SYSTEM = host -> Stream.of(InetAddress.getAllByName(host))
                .map(found -> Address.of(found.getAddress()))
                .toList();

        List<Address> resolve(String host) throws IOException;
    }

    /** @param stepMillis for each of the lookup, the connection and the handshake */
    record Timeouts(int stepMillis, int answerMillis) {
        static final Timeouts DEFAULT = new Timeouts(3_000, 5_000);
    }

    WebhookClient(
            Context context,
            WebhookTargets targets,
            Resolver resolver,
            HttpClientOptions options,
            Timeouts timeouts,
            Clock clock) {
        this.context = context;
        this.targets = targets;
        this.resolver = resolver;
        this.timeouts = timeouts;
        this.clock = clock;
        options.setKeepAlive(false)
                .setConnectTimeout(timeouts.stepMillis())
                .setSslHandshakeTimeout(timeouts.stepMillis())
                .setSslHandshakeTimeoutUnit(TimeUnit.MILLISECONDS)
                .setIdleTimeout(2 * timeouts.answerMillis())
                .setIdleTimeoutUnit(TimeUnit.MILLISECONDS);
        http = context.owner().createHttpClient(options, new PoolOptions().setHttp1MaxSize(MAX_CONNECTIONS));
    }

    /** Fails with a {@link Problem} if the URL may not be called now. */
    Future<Address> locate(URI url, boolean verified) {
        Semaphore lookups = verified ? verifiedLookups : otherLookups;
        if (!lookups.tryAcquire()) {
            return Future.failedFuture(new TimeoutException());
        }
        Promise<Address> located = Promise.promise();
        long timer = context.owner().setTimer(timeouts.stepMillis(), late -> located.tryFail(new TimeoutException()));
        Thread.ofPlatform().name("webhook-lookup").daemon().start(() -> {
            Future<Address> found = lookUp(url);
            lookups.release();
            context.runOnContext(back -> {
                if (context.owner().cancelTimer(timer)) {
                    located.handle(found);
                }
            });
        });
        return located.future();
    }

    /** Never fails. The outcome has nothing of the receiver's answer but its status. */
    Future<Outcome> post(AlertBook.Webhook webhook, SignedMessage message, boolean verified) {
        return Future.succeededFuture(webhook.url())
                .map(WebhookTargets::parse)
                .compose(url -> locate(url, verified).map(address -> request(url, address)))
                .map(options -> message.sign(
                        options, List.of(WebhookSecret.of(webhook.secret()).orElseThrow()), clock.millis()))
                .compose(http::request)
                .compose(request -> status(request, message.body()))
                .map(status -> new Outcome(clock.millis(), status / 100 == 2, "Status " + status))
                .otherwise(failure -> new Outcome(clock.millis(), false, reason(failure)));
    }

    private Future<Address> lookUp(URI url) {
        try {
            return Future.succeededFuture(targets.choose(url, addresses(url.getHost()), ownNetworks()));
        } catch (SocketException | RuntimeException refused) {
            return Future.failedFuture(refused);
        }
    }

    private List<Address> addresses(String host) {
        try {
            return resolver.resolve(host);
        } catch (IOException unknown) {
            return List.of();
        }
    }

    /** The networks of this machine's interfaces. */
    static List<Network> ownNetworks() throws SocketException {
        return NetworkInterface.networkInterfaces()
                .flatMap(each -> each.getInterfaceAddresses().stream())
                .map(own -> {
                    byte[] bytes = own.getAddress().getAddress();
                    int prefix = own.getNetworkPrefixLength();
                    return new Network(Address.of(bytes), prefix > 0 ? prefix : bytes.length * Byte.SIZE);
                })
                .toList();
    }

    /** Connects to the checked address. The host name is only used for the Host header and the certificate check. */
    private RequestOptions request(URI url, Address address) {
        int port = WebhookTargets.port(url);
        String path = url.getRawPath().isEmpty() ? "/" : url.getRawPath();
        return new RequestOptions()
                .setServer(SocketAddress.inetSocketAddress(port, address.toString()))
                .setHost(url.getHost())
                .setPort(port)
                .setSsl(WebhookTargets.isSecure(url))
                .setURI(url.getRawQuery() == null ? path : path + "?" + url.getRawQuery())
                .setConnectTimeout(2L * timeouts.stepMillis());
    }

    private Future<Integer> status(HttpClientRequest request, String body) {
        // Without handlers, Vert.x would log what a receiver has sent.
        request.exceptionHandler(ignored -> {}).connection().exceptionHandler(ignored -> {});
        return request.send(body)
                .map(response -> response.exceptionHandler(ignored -> {}))
                .map(HttpClientResponse::statusCode)
                .timeout(timeouts.answerMillis(), TimeUnit.MILLISECONDS)
                .onComplete(ended -> request.reset());
    }

    private static String reason(Throwable failure) {
        return switch (failure) {
            case Problem refused -> refused.detail();
            case TimeoutException _ -> "Timed out";
            case SSLException _ -> "No trusted certificate";
            default -> "No connection";
        };
    }
}
