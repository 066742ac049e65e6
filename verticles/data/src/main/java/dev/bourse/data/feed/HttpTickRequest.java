package dev.bourse.data.feed;

import dev.bourse.data.vendor.NdjsonBody;
import dev.bourse.data.vendor.Vendor;
import dev.bourse.data.vendor.VendorRecordHandler;
import dev.bourse.market.bar.BarColumns;
import dev.bourse.market.bar.BarRecord;
import dev.bourse.market.snapshot.ByteSnapshot;
import dev.bourse.platform.api.Api;
import dev.bourse.platform.bus.WarmUpRequest;
import dev.bourse.platform.http.ConnectionGuard;
import dev.bourse.platform.http.Responses;
import dev.bourse.platform.http.Tokens;
import dev.bourse.platform.http.limit.Party;
import dev.bourse.platform.http.problem.ErrorCode;
import dev.bourse.platform.http.problem.Problem;
import io.vertx.core.Future;
import io.vertx.core.eventbus.DeliveryOptions;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpServerResponse;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.RoutingContext;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Processes one request to the HTTP feed. */
final class HttpTickRequest {
    private static final String PATH = "/v1/ticks";
    private static final String VENDOR = "Bourse-Vendor";
    private static final String ANONYMOUS = "anonymous";
    private static final String BEARER = "Bearer ";
    private static final long LOOKUP_MILLIS = 10_000;

    private final HttpFeed feed;
    private final HttpServerRequest request;
    private final ConnectionGuard.Guarded connection;
    private final VendorRecordHandler records;
    private final Tokens tokens;
    private final int maxBytes;
    private final long roomMillis;

    HttpTickRequest(
            HttpFeed feed,
            RoutingContext context,
            VendorRecordHandler records,
            Tokens tokens,
            int maxBytes,
            long roomMillis) {
        this.feed = feed;
        request = context.request();
        connection = ConnectionGuard.of(context);
        this.records = records;
        this.tokens = tokens;
        this.maxBytes = maxBytes;
        this.roomMillis = roomMillis;
    }

    void begin() {
        if (!PATH.equals(request.path())) {
            refuse(ErrorCode.UNKNOWN_PATH, "'" + request.path() + "' does not exist, post ticks to " + PATH);
            return;
        }
        if (!HttpMethod.POST.equals(request.method())) {
            request.response().putHeader("allow", "POST");
            refuse(ErrorCode.METHOD_NOT_ALLOWED, "The method must be POST, but is '" + request.method() + "'");
            return;
        }
        String name = Optional.ofNullable(request.getHeader(VENDOR)).orElse(ANONYMOUS);
        if (!tokens.test(name, token())) {
            request.response().putHeader("www-authenticate", "Bearer");
            refuse(
                    ErrorCode.INVALID_TOKEN,
                    "invalid vendor or token, send them in the " + VENDOR + " and Authorization headers");
            return;
        }
        Optional<Vendor> vendor = feed.vendors().of(name);
        if (vendor.isEmpty()) {
            refuse(
                    ErrorCode.INVALID_PARAMETER,
                    VENDOR + " must be 1 to 32 letters, digits and . _ -, and at most 1000 vendors are allowed");
            return;
        }
        connection.usedBy(Party.of(name));
        receive(vendor.get());
    }

    private void receive(Vendor vendor) {
        String length = request.getHeader("content-length");
        Future<byte[]> body = length != null && tooLong(length)
                ? Future.failedFuture(new LimitedBody.TooLarge(maxBytes))
                : LimitedBody.of(request, maxBytes);
        body.compose(bytes -> feed.loadProgress(vendor, false).map(bytes))
                .onSuccess(bytes -> take(vendor, new NdjsonBody(records, vendor, bytes)))
                .onFailure(cause -> {
                    if (cause instanceof LimitedBody.TooLarge) {
                        refuse(ErrorCode.BODY_TOO_LARGE, cause.getMessage() + ", send fewer ticks per request");
                    } else if (!request.response().closed()) {
                        refuse(
                                ErrorCode.UNAVAILABLE,
                                "the vendor's last sequence number is unavailable, resend all lines");
                    }
                });
    }

    private void take(Vendor vendor, NdjsonBody body) {
        connection.processing();
        long received = feed.context().node().clock().nanos();
        long losses = vendor.losses();
        long localLosses = feed.localVendor().losses();
        BodyIntake.take(feed, body, roomMillis)
                .compose(all -> {
                    feed.storeProgress(vendor);
                    return feed.awaitLogged(PendingRequests.Awaited.of(vendor, losses, feed.localVendor(), localLosses))
                            .map(safe -> safe ? Outcome.of(all) : Outcome.UNSAFE);
                })
                .compose(outcome -> countResends(body, received).map(outcome))
                .onSuccess(outcome -> answer(outcome, body));
    }

    /** The history ignores resends in any case, so a failed lookup only affects the counts in the response. */
    private Future<?> countResends(NdjsonBody body, long receivedNanos) {
        List<String> symbols = new ArrayList<>();
        List<BarRecord> bars = new ArrayList<>();
        body.forEachUnverified((symbol, bar) -> {
            symbols.add(symbol);
            bars.add(bar);
        });
        return bars.isEmpty()
                ? Future.succeededFuture()
                : feed.context()
                        .node()
                        .vertx()
                        .eventBus()
                        .<Integer>request(
                                WarmUpRequest.STORED,
                                ByteSnapshot.save(
                                        WarmUpRequest.STORED,
                                        new WarmUpRequest.Versions(symbols, BarColumns.encode(bars), receivedNanos)),
                                new DeliveryOptions().setSendTimeout(LOOKUP_MILLIS))
                        .onSuccess(stored -> body.resent(stored.body()))
                        .otherwiseEmpty();
    }

    private enum Outcome {
        ALL,
        NO_ROOM,
        UNSAFE;

        static Outcome of(boolean all) {
            return all ? ALL : NO_ROOM;
        }
    }

    private void answer(Outcome outcome, NdjsonBody body) {
        HttpServerResponse response = request.response();
        if (response.closed()) {
            return;
        }
        switch (outcome) {
            case ALL ->
                response.putHeader("content-type", "application/json")
                        .end(answer(body).toBuffer());
            case NO_ROOM ->
                later(
                        response,
                        problem(
                                        ErrorCode.PARTLY_ACCEPTED,
                                        "resend the lines after the first " + body.lines() + " later")
                                .mergeIn(answer(body)));
            case UNSAFE ->
                later(
                        response,
                        problem(
                                ErrorCode.UNAVAILABLE,
                                "some of these lines may have been lost, resend all of them later"));
        }
    }

    private static void later(HttpServerResponse response, JsonObject problem) {
        response.setStatusCode(503)
                .putHeader("retry-after", "1")
                .putHeader("content-type", "application/problem+json")
                .end(problem.toBuffer());
    }

    private static JsonObject answer(NdjsonBody body) {
        return new Api.TickReceipt()
                .lines(body.lines())
                .accepted(body.accepted())
                .corrected(body.corrected())
                .repeated(body.repeated())
                .rejected(body.rejected())
                .lastSequence(body.vendor().lastSequence())
                .late(body.late().stream().map(Integer::longValue).toList())
                .faults(body.faults().stream().map(HttpTickRequest::item).toList())
                .json();
    }

    private static Api.TickReceiptFaultsItem item(NdjsonBody.Fault fault) {
        Api.TickReceiptFaultsItem item =
                new Api.TickReceiptFaultsItem().line(fault.line()).reason(fault.reason());
        return fault.detail().isEmpty() ? item : item.detail(fault.detail());
    }

    /** The rest of a refused body is not read, so the connection is closed after the response. */
    private void refuse(ErrorCode code, String detail) {
        HttpServerResponse response = request.response();
        if (response.closed() || response.ended()) {
            return;
        }
        response.setStatusCode(code.status())
                .putHeader("content-type", "application/problem+json")
                .putHeader("connection", "close")
                .end(problem(code, detail).toBuffer())
                .onComplete(sent -> request.connection().close());
    }

    private static JsonObject problem(ErrorCode code, String detail) {
        return Responses.document(Problem.of(code, detail));
    }

    private boolean tooLong(String length) {
        return !length.matches("\\d{1,9}") || Integer.parseInt(length) > maxBytes;
    }

    private String token() {
        String authorization =
                Optional.ofNullable(request.getHeader("authorization")).orElse("");
        return authorization.startsWith(BEARER)
                ? authorization.substring(BEARER.length()).strip()
                : "";
    }
}
