package dev.bourse.platform.management;

import dev.bourse.platform.cluster.registry.InstrumentRegistry;
import dev.bourse.platform.config.StartFailure;
import dev.bourse.platform.http.ApiRequest;
import dev.bourse.platform.http.Contract;
import dev.bourse.platform.http.ContractRouter;
import dev.bourse.platform.http.HttpListener;
import dev.bourse.platform.http.Operations;
import dev.bourse.platform.http.Reply;
import dev.bourse.platform.http.Responses;
import dev.bourse.platform.http.problem.ErrorCode;
import dev.bourse.platform.http.problem.Problem;
import dev.bourse.platform.replica.StoreUnavailableException;
import dev.bourse.platform.request.Body;
import dev.bourse.platform.request.Field;
import dev.bourse.platform.request.Fields;
import dev.bourse.platform.telemetry.Health;
import dev.bourse.platform.telemetry.PrometheusTelemetry;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServer;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import io.vertx.ext.web.handler.BodyHandler;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * The HTTP server of the management port: {@code /health/live}, {@code /health/ready}, {@code /metrics}, and the calls
 * of the contract.
 */
public final class ManagementServer {
    private static final int BODY_LIMIT = 16_384;

    private final Vertx vertx;
    private final ManagementOptions options;
    private final PrometheusTelemetry telemetry;
    private final InstrumentAdmin instruments;
    private final Supplier<Future<JsonObject>> cluster;
    private final Function<String, Future<JsonObject>> acceptLoss;

    /** @param cluster returns the answer to {@code GET /v1/cluster} */
    public ManagementServer(
            Vertx vertx,
            ManagementOptions options,
            PrometheusTelemetry telemetry,
            InstrumentRegistry instruments,
            Supplier<Future<JsonObject>> cluster,
            Function<String, Future<JsonObject>> acceptLoss) {
        this.acceptLoss = acceptLoss;
        this.vertx = vertx;
        this.options = options;
        this.telemetry = telemetry;
        this.instruments = new InstrumentAdmin(instruments);
        this.cluster = cluster;
        telemetry.gauge(
                "ready",
                "1 if all readiness checks are up, otherwise 0",
                () -> allUp(telemetry.health().readiness()) ? 1 : 0);
    }

    /** Starts to listen. Fails with a {@link StartFailure} if the address cannot be used. */
    public Future<HttpServer> listen() {
        return Contract.read(vertx, "management")
                .compose(contract -> new HttpListener(
                                vertx, "management", HttpListener.bounded(options.address()), options.http())
                        .start(router(contract)));
    }

    private Router router(Contract contract) {
        Operations operations = new Operations(contract)
                .put("cluster", request -> cluster.get().map(Reply::ok))
                .put("acceptLoss", this::acceptLoss);
        instruments.addTo(operations);
        Router router = Router.router(vertx);
        router.get("/health/live")
                .handler(call -> answer(call, telemetry.health().liveness()));
        router.get("/health/ready")
                .handler(call -> answer(call, telemetry.health().readiness()));
        router.get("/metrics").handler(this::scrape);
        router.route().handler(BodyHandler.create(false).setBodyLimit(BODY_LIMIT));
        router.route().subRouter(ContractRouter.create(vertx, contract, (operation, call) -> {
            if (!call.request().method().equals(HttpMethod.GET)) {
                authorise(call.request());
            }
            return operations.answer(operation, call);
        }));
        return router;
    }

    private Future<Reply> acceptLoss(ApiRequest request) {
        Field confirm = new Body.LossConfirmation(Fields.of(request.body())).confirm();
        return acceptLoss
                .apply(confirm.isPresent() ? confirm.text() : "")
                .map(Reply::ok)
                .recover(failure -> Future.failedFuture(
                        failure instanceof StoreUnavailableException
                                ? Problem.of(
                                                ErrorCode.UNAVAILABLE,
                                                "Cannot assess the loss yet: " + failure.getMessage())
                                        .retryAfter(1)
                                : failure));
    }

    private void authorise(HttpServerRequest request) {
        Optional<String> token = options.token();
        if (token.isEmpty()) {
            throw Problem.of(ErrorCode.NOT_ALLOWED, "Changes require the management.token setting, which is not set");
        }
        byte[] given =
                String.valueOf(request.getHeader(HttpHeaders.AUTHORIZATION)).getBytes(StandardCharsets.UTF_8);
        if (!MessageDigest.isEqual(given, ("Bearer " + token.get()).getBytes(StandardCharsets.UTF_8))) {
            throw Problem.of(ErrorCode.NOT_AUTHENTICATED, "Changes require the bearer token set in management.token")
                    .field("Authorization");
        }
    }

    private static boolean allUp(Map<String, Health.Status> checks) {
        return checks.values().stream().allMatch(Health.Status::up);
    }

    private static void answer(RoutingContext call, Map<String, Health.Status> checks) {
        boolean up = allUp(checks);
        JsonObject body = new JsonObject();
        checks.forEach((name, status) -> body.put(
                name, new JsonObject().put("status", wireName(status.up())).put("reason", status.reason())));
        Responses.send(
                call,
                new Reply(
                        up ? 200 : 503,
                        new JsonObject().put("status", wireName(up)).put("checks", body)));
    }

    private void scrape(RoutingContext call) {
        // Printing thousands of meters takes milliseconds, which would block the event loop.
        vertx.executeBlocking(telemetry::scrape, false)
                .onSuccess(text -> call.response()
                        .putHeader(HttpHeaders.CONTENT_TYPE, "text/plain; version=0.0.4; charset=utf-8")
                        .end(text))
                .onFailure(call::fail);
    }

    private static String wireName(boolean up) {
        return up ? "up" : "down";
    }
}
