package dev.bourse.platform.http;

import dev.bourse.platform.access.SessionReader;
import dev.bourse.platform.time.Clock;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Requests the ended sessions from the gateway every second, and updates a {@link SessionReader}. Runs on the context
 * on which it is started.
 */
public final class SessionFollower {
    static final long TIMEOUT_MILLIS = 2_000;

    private static final Logger LOG = LoggerFactory.getLogger(SessionFollower.class);
    private static final long INTERVAL_MILLIS = 1_000;

    private final SessionSource source;
    private final SessionReader reader;
    private final Clock clock;
    private boolean polling;
    private boolean connected = true;

    private SessionFollower(SessionSource source, SessionReader reader, Clock clock) {
        this.source = source;
        this.reader = reader;
        this.clock = clock;
    }

    /** Starts the requests when the reader is first needed, so that a process without users asks nothing. */
    public static Supplier<Future<SessionReader>> onDemand(
            Vertx vertx, SessionSource source, SessionReader reader, Clock clock) {
        Promise<Void> needed = Promise.promise();
        Future<SessionReader> following = needed.future()
                .compose(now -> start(vertx, source, reader, clock))
                .map(reader);
        return () -> {
            needed.tryComplete();
            return following;
        };
    }

    /** Starts the requests. Completes after the first one, even if it failed. */
    public static Future<Void> start(Vertx vertx, SessionSource source, SessionReader reader, Clock clock) {
        if (source.equals(SessionSource.NONE)) {
            reader.failed("the setting sessions.gateway is none");
            return Future.succeededFuture();
        }
        // A gateway in this process responds on its own event loop, where the reader and waiting requests must not run.
        Context context = vertx.getOrCreateContext();
        SessionSource onContext =
                number -> Future.fromCompletionStage(source.after(number).toCompletionStage(), context);
        SessionFollower follower = new SessionFollower(onContext, reader, clock);
        vertx.setPeriodic(INTERVAL_MILLIS, timer -> follower.poll());
        return follower.poll();
    }

    private Future<Void> poll() {
        if (polling) {
            return Future.succeededFuture();
        }
        polling = true;
        return source.after(reader.number())
                .map(answer -> {
                    answer.update(reader, clock.millis());
                    return true;
                })
                .onComplete(received -> polling = false)
                .onSuccess(received -> {
                    if (!connected) {
                        LOG.info("received the ended sessions from the gateway, access tokens are accepted again");
                    }
                    connected = true;
                })
                .recover(failure -> {
                    reader.failed(String.valueOf(failure.getMessage()));
                    if (connected) {
                        LOG.warn(
                                "request for ended sessions failed: {}. Access tokens are rejected, public"
                                        + " data is still served. Check the setting sessions.gateway",
                                failure.getMessage());
                    }
                    connected = false;
                    return Future.succeededFuture(false);
                })
                .mapEmpty();
    }
}
