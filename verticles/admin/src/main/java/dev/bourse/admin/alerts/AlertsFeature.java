package dev.bourse.admin.alerts;

import dev.bourse.admin.call.AdminContext;
import dev.bourse.admin.call.Calls;
import dev.bourse.admin.call.Feature;
import dev.bourse.admin.call.FormulaAccess;
import dev.bourse.admin.store.AdminStores;
import dev.bourse.admin.users.RandomIds;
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

    private final AdminContext admin;
    private final AlertBooks books;
    private final AlertWatch watch;
    private final Deliveries deliveries;
    private final AlertCalls alertCalls;

    public AlertsFeature(
            AdminContext admin,
            WebhookTargets targets,
            AdminStores stores,
            AnalysisChecks analysis,
            FormulaAccess formulas) {
        this.admin = admin;
        SecureRandom random = new SecureRandom();
        WebhookClient client = new WebhookClient(
                admin.context(),
                targets,
                WebhookClient.Resolver.SYSTEM,
                new HttpClientOptions(),
                WebhookClient.Timeouts.DEFAULT,
                admin.clock());
        books = new AlertBooks(stores.alerts(), new AlertJson(stores.secret(), random), admin.users());
        watch = new AlertWatch(admin, books, analysis, () -> RandomIds.next(random), stores::restoreTime);
        deliveries = new Deliveries(admin, books, client, formulas);
        alertCalls = new AlertCalls(admin, books, analysis, client, deliveries, random);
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
        admin.vertx().setPeriodic(ROUND_MILLIS, timer -> deliveries.sendDue());
    }

    private void repeat(long pauseMillis, Supplier<Future<?>> work) {
        admin.vertx()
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
