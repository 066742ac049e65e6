package dev.bourse.admin.alerts;

import dev.bourse.admin.alerts.Firing.Delivery;
import dev.bourse.admin.alerts.Firing.Status;
import dev.bourse.platform.http.problem.ErrorCode;
import dev.bourse.platform.http.problem.Problem;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * The alerts of one user, and all rules by which they change. It is stored as a whole, and only if nobody has changed
 * it in between. So of two gateways that see the same trade, only one finds the alert still waiting.
 *
 * @param alerts newest first
 * @param firings newest first
 * @param seen the number of the last firing that a page has shown
 * @param minute the requests to the webhook
 */
record AlertBook(List<Alert> alerts, List<Firing> firings, long seen, Optional<Webhook> webhook, Minute minute) {
    static final AlertBook EMPTY = new AlertBook(List.of(), List.of(), 0, Optional.empty(), new Minute(0, 0));

    /** A repeating alert ignores signals for this long after each firing. */
    static final long QUIET_MICROS = 60_000_000;
    /** If a gateway dies during an attempt, the next one follows after this time. */
    static final long LEASE_MILLIS = 30_000;

    private static final long MINUTE_MILLIS = 60_000;
    /** The pause after each failed attempt but the last. */
    private static final List<Long> RETRY_MILLIS = List.of(5_000L, 30_000L, 120_000L, 600_000L, 3_600_000L);

    /** The limits of a user. */
    record Limits(int alerts, int firings, int requestsPerMinute) {
        static final Limits VERIFIED = new Limits(100, 100, 30);
        /** These limits are low, because anybody can register an unverified user. */
        static final Limits UNVERIFIED = new Limits(20, 20, 5);

        /** How many of the alerts may be on scans, each of which reads all instruments. */
        int scans() {
            return alerts / 10;
        }
    }

    /** Where firings go. Address and secret are both secrets. */
    record Webhook(String url, String secret, Optional<Outcome> last) {
        @Override
        public String toString() {
            return "Webhook[********]";
        }
    }

    /** How a request to a webhook has ended. */
    record Outcome(long timeMillis, boolean delivered, String result) {}

    /** Counts the webhook requests in a window of one minute, which starts with its first request. */
    record Minute(long startMillis, int requests) {
        boolean hasRoom(long now, Limits limits) {
            return isOver(now) || requests < limits.requestsPerMinute();
        }

        Minute plusOne(long now) {
            return isOver(now) ? new Minute(now, 1) : new Minute(startMillis, requests + 1);
        }

        private boolean isOver(long now) {
            return Math.abs(now - startMillis) >= MINUTE_MILLIS;
        }
    }

    /** Adds an alert, or replaces the one with its id. */
    AlertBook put(Alert alert, Limits limits) {
        long scans = alerts.stream()
                .filter(each ->
                        each.condition() instanceof Alert.OnScan && !each.id().equals(alert.id()))
                .count();
        if (alert.condition() instanceof Alert.OnScan && scans >= limits.scans()) {
            throw Problem.of(
                    ErrorCode.TOO_MANY_ALERTS,
                    "You have " + scans + " scan alerts, and the limit is " + limits.scans() + ". Remove one first");
        }
        Optional<Alert> before =
                alerts.stream().filter(each -> each.id().equals(alert.id())).findFirst();
        if (before.isPresent()) {
            return replace(before.get(), alert);
        }
        if (alerts.size() >= limits.alerts()) {
            throw Problem.of(
                    ErrorCode.TOO_MANY_ALERTS,
                    "You have " + alerts.size() + " alerts, and the limit is " + limits.alerts()
                            + ". Remove one first");
        }
        return withAlerts(Stream.concat(Stream.of(alert), alerts.stream()));
    }

    /** Does nothing if the alert was changed in between. */
    AlertBook replace(Alert before, Alert after) {
        return withAlerts(alerts.stream().map(each -> each.equals(before) ? after : each));
    }

    AlertBook remove(String id) {
        return withAlerts(alerts.stream().filter(each -> !each.id().equals(id)));
    }

    /**
     * Does nothing if the alert was changed or has fired in between.
     *
     * @param skipped numbers up to this one may have been given before a restore
     */
    AlertBook fire(Alert alert, Firing.Cause cause, String id, long skipped, Limits limits) {
        if (!alerts.contains(alert)) {
            return this;
        }
        Delivery delivery = new Delivery(webhook.isPresent() ? Status.PENDING : Status.NONE, 0, 0, "");
        Alert fired = alert.condition() instanceof Alert.OnScan scan ? alert.on(scan.with(List.of())) : alert;
        Firing firing = new Firing(Math.max(newest(), skipped) + 1, id, fired.without(""), cause, delivery);
        AlertBook rest = switch (alert.condition()) {
            case Alert.OnPrice price -> remove(alert.id());
            case Alert.OnSignal signal ->
                signal.repeats() ? replace(alert, alert.startingAt(cause.time() + QUIET_MICROS)) : remove(alert.id());
            case Alert.OnScan scan -> this;
        };
        return rest.withFirings(
                Stream.concat(Stream.of(firing), firings.stream()).limit(limits.firings()));
    }

    AlertBook seenUpTo(long number) {
        return new AlertBook(alerts, firings, Math.clamp(number, seen, Math.max(seen, newest())), webhook, minute);
    }

    AlertBook withWebhook(String url, String secret) {
        return new AlertBook(alerts, firings, seen, Optional.of(new Webhook(url, secret, Optional.empty())), minute);
    }

    AlertBook withoutWebhook() {
        return new AlertBook(alerts, firings, seen, Optional.empty(), minute)
                .withFirings(firings.stream().map(each -> each.isPending() ? failed(each, "Webhook removed") : each));
    }

    /** The oldest firing that may be sent now. */
    Optional<Firing> due(long now, Limits limits) {
        return firings.reversed().stream()
                .filter(firing -> firing.isPending() && firing.delivery().dueMillis() <= now)
                .findFirst()
                .filter(firing -> minute.hasRoom(now, limits));
    }

    /** Claims the next delivery attempt of the firing that is {@link #due}, so that no other gateway makes it. */
    AlertBook beginAttempt(long now, Limits limits) {
        Firing firing = due(now, limits).orElse(null);
        if (firing == null) {
            return this;
        }
        Delivery before = firing.delivery();
        if (before.attempts() > RETRY_MILLIS.size()) {
            return change(firing.id(), each -> failed(each, "No response"));
        }
        Delivery begun = new Delivery(Status.PENDING, before.attempts() + 1, now + LEASE_MILLIS, before.result());
        return counted(now).change(firing.id(), each -> each.with(begun));
    }

    /** Records the outcome of an attempt, and plans the next one. */
    AlertBook endAttempt(Firing sent, Webhook to, Outcome outcome) {
        int attempts = sent.delivery().attempts();
        Delivery ended = outcome.delivered() || attempts > RETRY_MILLIS.size()
                ? new Delivery(outcome.delivered() ? Status.DELIVERED : Status.FAILED, attempts, 0, outcome.result())
                : new Delivery(
                        Status.PENDING,
                        attempts,
                        outcome.timeMillis() + RETRY_MILLIS.get(attempts - 1),
                        outcome.result());
        return withOutcome(to, outcome)
                .change(sent.id(), each -> each.equals(sent) || outcome.delivered() ? each.with(ended) : each);
    }

    /** A test counts towards the webhook's limit of requests per minute. */
    AlertBook beginTest(long now, Limits limits) {
        if (webhook.isEmpty()) {
            throw Problem.of(ErrorCode.NO_WEBHOOK);
        }
        if (!minute.hasRoom(now, limits)) {
            throw Problem.of(
                            ErrorCode.TOO_MANY_REQUESTS,
                            "Your webhook is limited to " + limits.requestsPerMinute() + " requests per minute")
                    .retryAfter(Math.ceilDiv(minute.startMillis() + MINUTE_MILLIS - now, 1_000));
        }
        return counted(now);
    }

    /** Does nothing if the user has another webhook by now. */
    AlertBook withOutcome(Webhook to, Outcome outcome) {
        Optional<Webhook> next = webhook.map(present -> present.secret().equals(to.secret())
                ? new Webhook(to.url(), to.secret(), Optional.of(outcome))
                : present);
        return new AlertBook(alerts, firings, seen, next, minute);
    }

    private long newest() {
        return firings.isEmpty() ? 0 : firings.getFirst().number();
    }

    private AlertBook counted(long now) {
        return new AlertBook(alerts, firings, seen, webhook, minute.plusOne(now));
    }

    private static Firing failed(Firing firing, String result) {
        return firing.with(new Delivery(Status.FAILED, firing.delivery().attempts(), 0, result));
    }

    private AlertBook change(String id, UnaryOperator<Firing> change) {
        return withFirings(firings.stream().map(each -> each.id().equals(id) ? change.apply(each) : each));
    }

    private AlertBook withAlerts(Stream<Alert> next) {
        return new AlertBook(next.toList(), firings, seen, webhook, minute);
    }

    private AlertBook withFirings(Stream<Firing> next) {
        return new AlertBook(alerts, next.toList(), seen, webhook, minute);
    }
}
