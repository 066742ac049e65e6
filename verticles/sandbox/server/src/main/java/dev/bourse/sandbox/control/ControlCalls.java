package dev.bourse.sandbox.control;

import dev.bourse.market.calendar.Durations;
import dev.bourse.platform.http.Contract;
import dev.bourse.platform.http.ContractRouter;
import dev.bourse.platform.http.Operations;
import dev.bourse.platform.http.Reply;
import dev.bourse.platform.http.Requests;
import dev.bourse.platform.http.problem.ErrorCode;
import dev.bourse.platform.http.problem.Problem;
import dev.bourse.platform.request.Fields;
import dev.bourse.sandbox.market.SandboxMarket;
import dev.bourse.sandbox.scenario.SandboxTrader;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import io.vertx.ext.web.handler.BodyHandler;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Serves the contract {@code sandbox.yaml}. A call that changes the sandbox answers with the state after it. */
public final class ControlCalls {

    /** The path below which the calls are. */
    public static final String PATH = "/v1/sandbox";

    private static final Set<String> WITHOUT_TOKEN = Set.of("ready", "contract");
    private static final int MAX_BODY_BYTES = 256 * 1024;
    private static final Duration LONGEST = Duration.ofHours(24);

    private final Contract contract = new Contract(Contract.readYaml("/api/sandbox.yaml"));
    private final Operations operations = new Operations(contract);
    private final Vertx vertx;
    private final SandboxControl sandbox;
    private final byte[] authorization;

    /** Reads the contract. Blocks. */
    public ControlCalls(Vertx vertx, SandboxControl sandbox, String token) {
        this.vertx = vertx;
        this.sandbox = sandbox;
        authorization = ("Bearer " + token).getBytes(StandardCharsets.UTF_8);
        operations.put("contract", request -> Future.succeededFuture(Reply.ok(contract.document())));
        operations.put(
                "ready",
                request -> sandbox.readyMarket()
                        .compose(market -> market.call(_ -> Reply.ok(JsonObject.of("ready", true)))));
        operations.put("state", request -> state());
        new FaultCalls(sandbox).addTo(operations);
        new ProgramCalls(sandbox, token).addTo(operations);
        change("save", body -> sandbox.save(text(body, "name")));
        change("restore", body -> sandbox.restore(text(body, "name")));
        change(
                "reset",
                body -> body.has("seed")
                        ? sandbox.reset(body.get("seed").whole(Long.MIN_VALUE, Long.MAX_VALUE))
                        : sandbox.reset());
        drive("pause", (market, body) -> market.pause());
        drive("resume", (market, body) -> market.resume());
        drive("step", (market, body) -> market.step(duration(body).orElseThrow()));
        drive("speed", (market, body) -> market.speed(decimal(body, "speed").orElseThrow()));
        drive("open", (market, body) -> market.goToOpen());
        drive("close", (market, body) -> market.goToClose());
        drive(
                "balance",
                (market, body) -> market.setBalance(
                        trader(body).account(),
                        text(body, "asset"),
                        decimal(body, "amount").orElseThrow()));
        drive(
                "credit",
                (market, body) -> market.setCredit(
                        trader(body).account(),
                        text(body, "asset"),
                        decimal(body, "amount").orElseThrow()));
        drive(
                "news",
                (market, body) -> market.news(text(body, "symbol"), text(body, "headline"), decimal(body, "percent")));
        drive("halt", (market, body) -> market.halt(text(body, "symbol"), duration(body)));
        drive("unhalt", (market, body) -> market.unhalt(text(body, "symbol")));
        drive(
                "jump",
                (market, body) -> market.jump(
                        text(body, "symbol"), decimal(body, "percent").orElseThrow()));
    }

    /** Lets a router answer all paths below {@link #PATH}. */
    public void addTo(Router router) {
        router.route(PATH + "*").handler(BodyHandler.create(false).setBodyLimit(MAX_BODY_BYTES));
        ContractRouter.addTo(router, contract, this::answer);
        router.route(PATH + "*").handler(context -> context.fail(Problem.of(ErrorCode.UNKNOWN_PATH)));
    }

    private Future<Reply> answer(String operation, RoutingContext context) {
        String given = Objects.requireNonNullElse(context.request().getHeader(HttpHeaders.AUTHORIZATION), "");
        if (!WITHOUT_TOKEN.contains(operation)
                && !MessageDigest.isEqual(given.getBytes(StandardCharsets.UTF_8), authorization)) {
            throw Problem.of(
                            ErrorCode.NOT_AUTHENTICATED,
                            "This endpoint requires the sandbox token in the header 'Authorization: Bearer TOKEN'")
                    .field("Authorization");
        }
        Future<Reply> reply = operation.equals("session") ? signIn(context) : operations.answer(operation, context);
        Context loop = vertx.getOrCreateContext();
        return Future.future(done -> reply.onComplete(result -> loop.runOnContext(back -> done.handle(result))));
    }

    private Future<Reply> signIn(RoutingContext context) {
        Map<String, @Nullable Object> fields = Requests.body(context);
        contract.check("session", Requests.parameters(context), fields);
        Fields body = Fields.of(fields);
        String name = text(body, "trader");
        return sandbox.signIn(
                name.equals(SandboxControl.OPERATOR) ? name : trader(body).name(), context.request());
    }

    private void drive(String operation, BiFunction<SandboxMarket, Fields, Future<Void>> call) {
        change(operation, body -> sandbox.readyMarket().compose(market -> call.apply(market, body)));
    }

    private void change(String operation, Function<Fields, Future<Void>> call) {
        operations.put(
                operation, request -> call.apply(Fields.of(request.body())).compose(done -> state()));
    }

    private Future<Reply> state() {
        return sandbox.readyMarket()
                .map(market -> Reply.ok(new JsonObject()
                        .put("time", market.now())
                        .put("paused", market.pace().paused())
                        .put("speed", market.pace().speed().stripTrailingZeros().toPlainString())
                        .put("seed", market.seed())
                        .put("saves", sandbox.saves())
                        .mergeIn(sandbox.access())));
    }

    private SandboxTrader trader(Fields body) {
        return sandbox.traders().stream()
                .filter(trader -> trader.name().equals(text(body, "trader")))
                .findFirst()
                .orElseThrow(() -> body.get("trader")
                        .invalid("one of "
                                + sandbox.traders().stream()
                                        .map(SandboxTrader::name)
                                        .toList()));
    }

    /** The contract has checked the form of this and the following values. */
    private static String text(Fields body, String name) {
        return body.get(name).string();
    }

    private static Optional<BigDecimal> decimal(Fields body, String name) {
        return body.has(name) ? Optional.of(new BigDecimal(text(body, name))) : Optional.empty();
    }

    private static Optional<Duration> duration(Fields body) {
        if (!body.has("duration")) {
            return Optional.empty();
        }
        Duration duration = Durations.parse(text(body, "duration"));
        if (duration.compareTo(LONGEST) > 0) {
            throw body.get("duration").invalid("at most 24h");
        }
        return Optional.of(duration);
    }
}
