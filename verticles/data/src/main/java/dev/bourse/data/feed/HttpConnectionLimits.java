package dev.bourse.data.feed;

import dev.bourse.platform.cluster.Node;
import io.vertx.core.http.HttpConnection;
import java.util.HashMap;
import java.util.Map;

/**
 * Closes HTTP connections above a maximum number, and those that are too slow. The head of a request, its body and the
 * pause before the next request each have the same time limit. Receiving single bytes does not extend it. Used on one
 * context.
 */
final class HttpConnectionLimits {
    private final Node node;
    private final int max;
    private final long limitMillis;
    private final long timer;
    private final Map<HttpConnection, Long> since = new HashMap<>();

    HttpConnectionLimits(Node node, int max, long limitMillis) {
        this.node = node;
        this.max = max;
        this.limitMillis = limitMillis;
        this.timer = node.vertx().setPeriodic(Math.max(10, limitMillis / 4), check -> closeSlow());
    }

    void connected(HttpConnection connection) {
        if (since.size() >= max) {
            connection.close();
            return;
        }
        since.put(connection, node.clock().millis());
        connection.closeHandler(closed -> since.remove(connection));
    }

    /** The head of a request has arrived. The time limit of the body starts. */
    void begun(HttpConnection connection) {
        since.computeIfPresent(connection, (key, before) -> node.clock().millis());
    }

    /** The response was sent. The time limit of the next request starts. */
    void ended(HttpConnection connection) {
        begun(connection);
    }

    void stop() {
        node.vertx().cancelTimer(timer);
    }

    private void closeSlow() {
        long now = node.clock().millis();
        Map.copyOf(since).forEach((connection, begun) -> {
            if (now - begun > limitMillis) {
                connection.close();
            }
        });
    }
}
