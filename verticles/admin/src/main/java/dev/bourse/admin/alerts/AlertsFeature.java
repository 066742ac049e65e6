package dev.bourse.admin.alerts;

import dev.bourse.admin.call.Calls;
import dev.bourse.admin.call.Feature;
import dev.bourse.admin.store.AlertStore;
import dev.bourse.admin.users.RandomIds;
import dev.bourse.gateway.call.FeatureContext;
import dev.bourse.platform.access.Secret;
import dev.bourse.platform.http.problem.Problem;
import io.vertx.core.Future;
import io.vertx.core.http.HttpClientOptions;
import java.security.SecureRandom;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Alerts on prices and signals, and their webhooks. Every gateway watches all of them. */
public final class AlertsFeature implements Feature {
    private static final Logger LOG = LoggerFactory.getLogger(AlertsFeature.class);
    private static final long ROUND_MILLIS = 250;
    private static final long FOLLOW_MILLIS = 500;
    private static final long FORGET_MILLIS = 60_000;

    private final FeatureContext gateway;
    private final AlertBooks books;
    private final AlertWatch watch;
    private final Deliveries deliveries;
    private final AlertCalls alertCalls;

    /** @param secret encrypts the webhooks */
    public AlertsFeature(
            FeatureContext gateway, WebhookTargets targets, AlertStore store, Secret secret, AnalysisChecks analysis) {
        this.gateway = gateway;
        SecureRandom random = new SecureRandom();
        WebhookClient client = new WebhookClient(
                gateway.context(),
                targets,
                WebhookClient.Resolver.SYSTEM,
                new HttpClientOptions(),
                WebhookClient.Timeouts.DEFAULT,
                gateway.clock());
        books = new AlertBooks(store, new AlertJson(secret, random), gateway.users());
        watch = new AlertWatch(gateway, books, analysis, () -> RandomIds.next(random));
        deliveries = new Deliveries(gateway, books, client);
        alertCalls = new AlertCalls(gateway, books, analysis, client, deliveries, random);
    }

    @Override
    public void addTo(Calls calls) {
        alertCalls.addTo(calls);
    }

    /** Runs until the verticle ends. */
    @Override
    public void start() {
        repeat(FOLLOW_MILLIS, books::follow);
        repeat(FORGET_MILLIS, books::forgetRemoved);
        repeat(ROUND_MILLIS, () -> watch.round(/* verified= */ true));
        repeat(ROUND_MILLIS, () -> watch.round(/* verified= */ false));
        gateway.vertx().setPeriodic(ROUND_MILLIS, timer -> deliveries.sendDue());
    }

    private void repeat(long pauseMillis, Supplier<Future<?>> work) {
        gateway.vertx()
                .setTimer(
                        pauseMillis,
                        timer -> Future.succeededFuture()
                                .compose(due -> work.get().mapEmpty())
                                .onComplete(ended -> {
                                    // Outages of the database are already logged by Tables.
                                    if (ended.failed() && !(ended.cause() instanceof Problem)) {
                                        LOG.warn("cannot load alert changes, retrying", ended.cause());
                                    }
                                    repeat(pauseMillis, work);
                                }));
    }
}
