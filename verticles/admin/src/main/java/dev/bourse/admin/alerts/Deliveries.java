package dev.bourse.admin.alerts;

import dev.bourse.admin.alerts.AlertBook.Outcome;
import dev.bourse.admin.alerts.AlertBook.Webhook;
import dev.bourse.admin.call.AdminContext;
import dev.bourse.admin.call.FormulaAccess;
import dev.bourse.admin.identity.User;
import dev.bourse.platform.access.Role;
import dev.bourse.platform.telemetry.Counter;
import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;
import java.util.Comparator;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Sends firings to the webhooks of their users. A user has one request at a time, and unverified users have a separate
 * pool, so that slow receivers do not delay the others. Runs on the gateway's context.
 */
final class Deliveries {
    private static final int MAX_VERIFIED = 48;
    private static final int MAX_UNVERIFIED = 16;

    private final AdminContext admin;
    private final AlertBooks books;
    private final WebhookClient client;
    private final FormulaAccess formulas;
    private final Counter delivered;
    private final Counter failed;
    private final Set<String> verified = new HashSet<>();
    private final Set<String> unverified = new HashSet<>();

    Deliveries(AdminContext admin, AlertBooks books, WebhookClient client, FormulaAccess formulas) {
        this.formulas = formulas;
        this.admin = admin;
        this.books = books;
        this.client = client;
        delivered = requests("delivered");
        failed = requests("failed");
    }

    private Counter requests(String outcome) {
        return admin.telemetry().counter("alerts.webhooks", "Requests to user webhooks", "outcome", outcome);
    }

    /** Starts the attempts that are due. The users who have waited longest come first. */
    void sendDue() {
        long now = admin.clock().millis();
        books.sending().stream()
                .filter(book ->
                        book.getValue().due(now, books.limits(book.getKey())).isPresent())
                .sorted(Comparator.comparingLong(book -> book.getValue()
                        .webhook()
                        .flatMap(Webhook::last)
                        .map(Outcome::timeMillis)
                        .orElse(0L)))
                .map(Map.Entry::getKey)
                .forEach(user -> {
                    boolean isVerified = admin.users().isVerified(user);
                    Set<String> sending = isVerified ? verified : unverified;
                    if (sending.size() < (isVerified ? MAX_VERIFIED : MAX_UNVERIFIED) && sending.add(user)) {
                        // If the store fails, the firing stays due.
                        attempt(user, now).onComplete(ended -> sending.remove(user));
                    }
                });
    }

    /** Sends a message that belongs to no alert, once. */
    Future<Outcome> test(String user, String id) {
        long now = admin.clock().millis();
        return books.change(user, book -> book.beginTest(now, books.limits(user)))
                .map(change -> change.after().webhook().orElseThrow())
                .compose(webhook -> post(
                                user, webhook, SignedMessage.of(id, "alert.test", now * 1_000, new JsonObject()))
                        .compose(outcome -> books.change(user, book -> book.withOutcome(webhook, outcome))
                                .map(outcome)));
    }

    private Future<?> attempt(String user, long now) {
        return books.change(user, book -> book.beginAttempt(now, books.limits(user)))
                .compose(change -> {
                    Optional<Firing> taken = change.after().firings().stream()
                            .filter(firing -> firing.isPending()
                                    && !change.before().firings().contains(firing))
                            .findFirst();
                    if (taken.isEmpty()) {
                        return Future.succeededFuture();
                    }
                    Firing firing = taken.get();
                    Webhook webhook = change.after().webhook().orElseThrow();
                    Role role = admin.users().user(user).map(User::role).orElse(Role.PUBLIC);
                    return formulas.webhook(role, AlertJson.document(firing).json())
                            .map(payload -> SignedMessage.of(
                                    firing.id(), "alert.fired", firing.cause().time(), payload))
                            .compose(message -> post(user, webhook, message))
                            .compose(outcome -> books.change(user, book -> book.endAttempt(firing, webhook, outcome)));
                });
    }

    private Future<Outcome> post(String user, Webhook webhook, SignedMessage message) {
        return client.post(webhook, message, admin.users().isVerified(user))
                .onSuccess(outcome -> (outcome.delivered() ? delivered : failed).increment());
    }
}
