package dev.bourse.gateway.backoffice.webhooks;

import dev.bourse.admin.alerts.SignedMessage;
import dev.bourse.gateway.backoffice.store.DeliveryStore;
import dev.bourse.gateway.backoffice.webhooks.OpenRequests.Webhook;
import dev.bourse.gateway.call.FeatureContext;
import dev.bourse.platform.telemetry.Counter;
import io.vertx.core.Future;
import io.vertx.core.http.HttpClient;
import io.vertx.core.http.HttpClientOptions;
import io.vertx.core.http.HttpClientResponse;
import io.vertx.core.http.PoolOptions;
import io.vertx.core.http.RequestOptions;
import io.vertx.core.json.JsonObject;
import java.net.URI;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends the open requests of one service as signed webhooks. There is no queue that a crash could lose: the open
 * requests come from the exchange's outputs, and the database only says when a request is due and keeps two gateways
 * from sending it together.
 *
 * <p>The requests are visited in rounds, with one webhook per account in each round, so that its many requests do not
 * delay those of others. Runs on the gateway's context.
 */
public final class Webhooks {
    private static final Logger LOG = LoggerFactory.getLogger(Webhooks.class);
    private static final long ROUND_MILLIS = 200;
    private static final int MAX_PARALLEL = 16;
    /** Maximum number of requests that are visited at a time, because the context has other work. */
    private static final int MAX_VISITED = 2_000;

    private static final long TIMEOUT_MILLIS = 15_000;
    /** If a gateway dies during an attempt, the next one follows after this time. */
    private static final long LEASE_MILLIS = TIMEOUT_MILLIS + 5_000;

    private static final long FIRST_RETRY_MILLIS = 1_000;
    private static final long MAX_RETRY_MILLIS = 300_000;
    /** Time after which a request that the service has received, but not answered, is sent again. */
    private static final long REMINDER_MILLIS = 3_600_000;

    private final FeatureContext gateway;
    private final ServiceOptions service;
    private final DeliveryStore store;
    private final Counter delivered;
    private final Counter failed;
    private final Set<Integer> sending = new HashSet<>();
    private final Set<Integer> served = new HashSet<>();
    /** When to ask the database about each webhook again. Webhooks that a round has not visited are removed. */
    private Map<String, Long> due = new HashMap<>();

    private Map<String, Long> dueOfLastRound = new HashMap<>();
    private long[] round = {};
    private int visited;
    private boolean failing;

    public Webhooks(FeatureContext gateway, ServiceOptions service, DeliveryStore store) {
        this.gateway = gateway;
        this.service = service;
        this.store = store;
        delivered = attempts("delivered");
        failed = attempts("failed");
    }

    private Counter attempts(String outcome) {
        return gateway.telemetry()
                .counter(
                        "gateway.webhooks", "Webhook delivery attempts", "service", service.name(), "outcome", outcome);
    }

    /** Returns true if the service gets webhooks. */
    public boolean isConnected() {
        return service.url().isPresent();
    }

    /** Begins to send. It ends with the gateway's Vert.x. */
    public void start(OpenRequests requests) {
        gateway.telemetry()
                .gauge(
                        "gateway.webhooks.open",
                        "Requests awaiting a response from an external service",
                        requests::count,
                        "service",
                        service.name());
        service.url().ifPresent(url -> {
            HttpClient http = gateway.vertx()
                    .createHttpClient(new HttpClientOptions(), new PoolOptions().setHttp1MaxSize(MAX_PARALLEL));
            Sender sender = new Sender(http, url, requests);
            gateway.vertx().setPeriodic(ROUND_MILLIS, timer -> sender.tick());
        });
    }

    /** Sends a webhook again as soon as it no longer has to wait, even if the service has received it. */
    public Future<Void> restart(String id) {
        return store.restart(id).onSuccess(restarted -> {
            due.remove(id);
            dueOfLastRound.remove(id);
        });
    }

    /** The pause after a failed attempt. It doubles with each attempt, and a random part of up to half is taken off. */
    private static long retryMillis(int attempt) {
        long maxMillis = Math.min(MAX_RETRY_MILLIS, FIRST_RETRY_MILLIS << Math.min(attempt - 1, 20));
        return maxMillis - ThreadLocalRandom.current().nextLong(maxMillis / 2);
    }

    private final class Sender {
        private final HttpClient http;
        private final URI url;
        private final OpenRequests requests;

        Sender(HttpClient http, URI url, OpenRequests requests) {
            this.http = http;
            this.url = url;
            this.requests = requests;
        }

        void tick() {
            if (visited == round.length) {
                round = requests.numbers();
                visited = 0;
                served.clear();
                dueOfLastRound = due;
                due = new HashMap<>();
            }
            visit();
        }

        private void visit() {
            // A model that is catching up shows requests that were answered long ago.
            if (!gateway.exchange().isCurrent()) {
                return;
            }
            long now = gateway.clock().millis();
            int end = Math.min(round.length, visited + MAX_VISITED);
            while (visited < end && sending.size() < MAX_PARALLEL) {
                requests.webhook(round[visited++]).ifPresent(webhook -> {
                    long next = due.computeIfAbsent(webhook.id(), id -> dueOfLastRound.getOrDefault(id, 0L));
                    if (next <= now && served.add(webhook.account()) && sending.add(webhook.account())) {
                        send(webhook, now);
                    }
                });
            }
        }

        private void send(Webhook webhook, long now) {
            store.take(webhook.id(), !webhook.claimed(), now, now + LEASE_MILLIS)
                    .compose(turn ->
                            turn.attempt() == 0 ? Future.succeededFuture(turn.due()) : attempt(webhook, turn.attempt()))
                    .otherwise(now + FIRST_RETRY_MILLIS)
                    .onSuccess(next -> gateway.context().runOnContext(ended -> {
                        // Another gateway can restart the webhook, so the database is asked from time to time.
                        due.put(webhook.id(), Math.min(next, now + MAX_RETRY_MILLIS));
                        sending.remove(webhook.account());
                        visit();
                    }));
        }

        /** Returns the time of the next attempt. */
        private Future<Long> attempt(Webhook webhook, int attempt) {
            return Future.succeededFuture()
                    .compose(begun -> webhook.data().get())
                    .compose(data -> post(webhook, data))
                    .map(response -> pause(webhook, attempt, response))
                    .otherwise(failure -> fail(webhook, attempt, String.valueOf(failure.getMessage())))
                    .map(pause -> gateway.clock().millis() + pause)
                    .compose(next -> store.end(webhook.id(), attempt, next).map(ended -> ended ? next : 0));
        }

        private Future<HttpClientResponse> post(Webhook webhook, JsonObject data) {
            SignedMessage message = SignedMessage.of(webhook.id(), webhook.type(), webhook.timeMicros(), data);
            RequestOptions options = message.sign(
                    new RequestOptions()
                            .setAbsoluteURI(url.toString())
                            .setConnectTimeout(LEASE_MILLIS - TIMEOUT_MILLIS),
                    service.secrets(),
                    gateway.clock().millis());
            return http.request(options)
                    .compose(request -> request.send(message.body())
                            .compose(response -> response.end().map(response))
                            .timeout(TIMEOUT_MILLIS, TimeUnit.MILLISECONDS)
                            .onFailure(late -> request.reset()));
        }

        private long pause(Webhook webhook, int attempt, HttpClientResponse response) {
            if (response.statusCode() / 100 != 2) {
                String asked = Objects.requireNonNullElse(response.getHeader("Retry-After"), "");
                long seconds = asked.matches("\\d{1,9}") ? Long.parseLong(asked) : 0;
                long own = fail(webhook, attempt, "status " + response.statusCode());
                return Math.max(own, Math.min(REMINDER_MILLIS, seconds * 1_000));
            }
            delivered.increment();
            if (failing) {
                LOG.info("{}.url is receiving webhooks again", service.name());
            }
            failing = false;
            return REMINDER_MILLIS;
        }

        private long fail(Webhook webhook, int attempt, String why) {
            failed.increment();
            if (!failing) {
                LOG.warn("cannot deliver webhook {} to {}.url, retrying: {}", webhook.id(), service.name(), why);
            }
            failing = true;
            return retryMillis(attempt);
        }
    }
}
