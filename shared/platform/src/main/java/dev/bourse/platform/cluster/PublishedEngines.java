package dev.bourse.platform.cluster;

import dev.bourse.platform.http.AccessGuard;
import dev.bourse.platform.http.FormulaFilter;
import dev.bourse.platform.http.Reply;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.RoutingContext;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Caches which engine versions are published. While classification does not respond, none are. Used on one context. */
public final class PublishedEngines {
    private static final long CACHE_MILLIS = 1_000;

    private final Vertx vertx;
    private final Supplier<Future<JsonObject>> versions;
    private @Nullable Future<FormulaFilter> cached;
    private FormulaFilter latest = FormulaFilter.HIDE_ALL;
    private boolean polling;

    /** @param versions fetches the published version by engine ID, and completes on the caller's context */
    public PublishedEngines(Vertx vertx, Supplier<Future<JsonObject>> versions) {
        this.vertx = vertx;
        this.versions = versions;
    }

    /** The filter for users who are not operators. Never fails. */
    public Future<FormulaFilter> filter() {
        if (cached == null) {
            cached = versions.get()
                    .map(FormulaFilter::of)
                    .otherwise(FormulaFilter.HIDE_ALL)
                    .onSuccess(filter -> {
                        latest = filter;
                        vertx.setTimer(CACHE_MILLIS, expired -> {
                            cached = null;
                            if (polling) {
                                filter();
                            }
                        });
                    });
        }
        return cached;
    }

    /** Keeps the filter current from now on, because streams cannot wait for it. */
    public void follow() {
        polling = true;
        filter();
    }

    /** The filter for the stream that a request opens. */
    public Supplier<FormulaFilter> forStream(RoutingContext handshake) {
        if (AccessGuard.seesFormulas(handshake)) {
            return () -> FormulaFilter.SHOW_ALL;
        }
        follow();
        return () -> latest;
    }

    /** Redacts a document. Only one that mentions an engine waits for classification. */
    public Future<JsonObject> redact(JsonObject document) {
        return FormulaFilter.HIDE_ALL.changes(document)
                ? filter().map(filter -> filter.apply(document))
                : Future.succeededFuture(document);
    }

    public Future<Reply> redact(Reply reply) {
        return redact(reply.body()).map(body -> new Reply(reply.status(), body, reply.csv()));
    }
}
