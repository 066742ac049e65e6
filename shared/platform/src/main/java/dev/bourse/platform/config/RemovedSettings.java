package dev.bourse.platform.config;

import java.util.List;

/**
 * The settings that release 0.2.0 had and this one does not. A process ignores them with a warning, so that it starts
 * with the settings of the earlier release.
 */
public final class RemovedSettings {
    /** The keys, in alphabetical order. */
    public static final List<String> KEYS = List.of(
            "chat.max-rooms",
            "classification.instrument-grace",
            "classification.log-bytes",
            "classification.log-kept",
            "classification.log-queue",
            "cluster.release-timeout",
            "data.batch",
            "data.http.connections",
            "data.http.most-bytes",
            "data.http.request-timeout",
            "data.http.room-timeout",
            "data.logged-batch",
            "data.poll.longest-pause",
            "data.poll.most-bytes",
            "data.poll.timeout",
            "data.rejects.bytes",
            "data.rejects.kept",
            "data.rejects.queue",
            "data.tcp.connections",
            "data.tcp.idle-timeout",
            "data.tcp.line-timeout",
            "data.tcp.longest-line",
            "data.venue-timeout",
            "data.window",
            "exchange.answer-timeout",
            "exchange.session-timeout",
            "exchange.sessions",
            "exchange.startup-timeout",
            "fix.max-sessions-of-user",
            "fix.max-unread",
            "gateway.exchange",
            "gateway.login-timeout",
            "gateway.max-body",
            "gateway.max-commands",
            "gateway.max-header",
            "gateway.max-limited",
            "gateway.max-passwords",
            "gateway.max-sessions",
            "gateway.max-unread",
            "gateway.output-queue",
            "gateway.read-timeout",
            "gateway.signature-window",
            "gateway.snapshot-outputs",
            "history.query-rows",
            "history.snapshot-outputs",
            "marketdata.journal",
            "marketdata.max-messages",
            "marketdata.max-subscriptions",
            "marketdata.max-unread",
            "marketdata.multicast-kept",
            "marketdata.multicast-retransmit-rate",
            "marketdata.multicast-snapshot-rate",
            "marketdata.read-timeout",
            "marketdata.snapshot-outputs",
            "reporting.reconcile-interval",
            "reporting.snapshot-outputs",
            "state.checkpoint",
            "state.instrument-grace",
            "state.window",
            "state.window-buckets",
            "web.max-charts",
            "web.max-messages",
            "web.max-queries");

    private RemovedSettings() {}
}
