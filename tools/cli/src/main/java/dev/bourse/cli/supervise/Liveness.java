package dev.bourse.cli.supervise;

import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;

/**
 * Checks the health of processes at {@code /health/live} of their management ports, like the probes in Kubernetes. A
 * process that does not respond must be restarted.
 */
final class Liveness {
    private static final Duration TIMEOUT = Duration.ofSeconds(5);

    private final HttpClient client = HttpClient.newBuilder()
            .proxy(HttpClient.Builder.NO_PROXY)
            .connectTimeout(TIMEOUT)
            .build();

    /**
     * Checks a process. Returns false if it does not respond in time or reports that it must be restarted.
     *
     * @param management address of the management port, for example {@code http://127.0.0.1:9081}
     */
    CompletableFuture<Boolean> of(String management) {
        return CompletableFuture.completedFuture(management)
                .thenCompose(this::request)
                .handle((answer, failure) -> failure == null && answer.statusCode() == 200);
    }

    private CompletableFuture<HttpResponse<Void>> request(String management) {
        HttpRequest httpRequest = HttpRequest.newBuilder(URI.create(management + "/health/live"))
                .timeout(TIMEOUT)
                .build();
        return client.sendAsync(httpRequest, HttpResponse.BodyHandlers.discarding());
    }
}
