package dev.bourse.binance.server;

import dev.bourse.binance.protocol.BinanceError;
import dev.bourse.binance.protocol.BinanceOperation;
import dev.bourse.binance.protocol.BinanceParameters;
import dev.bourse.binance.protocol.BinanceRequest;
import dev.bourse.dialect.AccountTrader;
import dev.bourse.dialect.Caller;
import dev.bourse.dialect.Dialect;
import dev.bourse.dialect.TradingVenue;
import dev.bourse.gateway.model.Account;
import dev.bourse.platform.http.limit.Party;
import dev.bourse.platform.http.limit.TokenBuckets;
import dev.bourse.platform.http.problem.Problem;
import dev.bourse.platform.telemetry.Counter;
import dev.bourse.platform.telemetry.Telemetry;
import dev.bourse.platform.time.Clock;
import io.vertx.core.Future;
import io.vertx.core.MultiMap;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.RoutingContext;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The checks for each request of REST and of the WebSocket API: its signature and the rate limits. A sandbox counts as
 * Binance does. A real market has the gateway's limits, counts the weight by user, stops no cancel and bans nobody.
 */
public final class RequestAdmission {
    private static final Pattern KEY = Pattern.compile("[!-~]{1,128}");
    private static final int ORDERS_OF_DAY = 200_000;
    private static final int STREAM_MESSAGES_OF_SECOND = 5;
    private static final int WEIGHT_OF_CONNECTION = 2;

    private final TradingVenue venue;
    private final int factor;
    private final boolean listenKeys;
    private final WindowLimit weights;
    private final List<WindowLimit> orders;
    private final MachineLimits machines;
    private final FillCredits credits = new FillCredits();
    private final Clock clock;
    private final Counter answered;
    private final Counter refused;

    /**
     * A request that nothing has checked yet.
     *
     * @param key empty if none was sent
     * @param payload the text that its signature must cover
     * @param loggedOn its sender, if it relies on a logon in place of a signature
     */
    record Received(
            BinanceOperation operation,
            BinanceParameters parameters,
            String key,
            String payload,
            Optional<Caller> loggedOn) {}

    public RequestAdmission(TradingVenue venue, int weightLimit, int orderLimit, Dialect.SandboxRules rules) {
        this.venue = venue;
        factor = rules.rateLimits() ? 1 : 1_000;
        listenKeys = rules.listenKeys();
        weights = WindowLimit.ofWeight(factor * weightLimit);
        WindowLimit burst = WindowLimit.ofOrders(factor * orderLimit, 10, WindowLimit.Unit.SECOND);
        orders = venue.isSandbox()
                ? List.of(burst, WindowLimit.ofOrders(factor * ORDERS_OF_DAY, 1, WindowLimit.Unit.DAY))
                : List.of(burst);
        machines = new MachineLimits(weights, factor);
        clock = venue.clock();
        answered = count(venue.telemetry(), "answered");
        refused = count(venue.telemetry(), "refused");
    }

    Caller anonymous(RoutingContext request) {
        return venue.anonymous(request);
    }

    Attempt begin(Caller anonymous, boolean overRest) {
        return new Attempt(anonymous, overRest);
    }

    /** Counts the handshake of a WebSocket, to the WebSocket API or to the market streams. */
    void admitConnection(Caller caller, boolean toApi) {
        caller.admit(false);
        if (venue.isSandbox()) {
            if (toApi) {
                machines.admit(caller.machine(), WEIGHT_OF_CONNECTION, /* overRest= */ false, clock.millis());
                weights.add(caller.machine(), WEIGHT_OF_CONNECTION, clock.millis());
            }
            machines.connect(caller.machine(), toApi, clock.millis());
        }
    }

    /** The check for each message on one connection to the market streams. It throws if there are too many. */
    Runnable streamMessages(Caller caller) {
        if (!venue.isSandbox()) {
            return () -> caller.admit(false);
        }
        int rate = factor * STREAM_MESSAGES_OF_SECOND;
        TokenBuckets<Party> messages = new TokenBuckets<>(rate, rate, 1);
        return () -> {
            long wait = messages.take(caller.machine(), clock.pacedNanos());
            if (wait > 0) {
                throw TokenBuckets.refusal(wait);
            }
        };
    }

    List<JsonObject> limits() {
        List<JsonObject> limits = new ArrayList<>(List.of(weights.document()));
        orders.forEach(limit -> limits.add(limit.document()));
        if (venue.isSandbox()) {
            limits.add(machines.rawRequestsDocument());
        }
        return limits;
    }

    List<JsonObject> orderCounts(BinanceRequest request) {
        creditFills(request.caller(), request.trader()::account);
        return orders.stream()
                .map(limit -> limit.document(request.caller().party(), clock.millis()))
                .toList();
    }

    /** Runs before each use of the counts, so no fill is set against an order that came after it. */
    private void creditFills(Caller caller, Supplier<Account> account) {
        if (venue.isSandbox()) {
            int credit = credits.collect(account.get(), venue.sequence());
            orders.forEach(limit -> limit.add(caller.party(), -credit, clock.millis()));
        }
    }

    private static String key(Received request) {
        if (!KEY.matcher(request.key()).matches()) {
            throw BinanceError.of(-2014, "API-key format invalid.").status(401);
        }
        return request.key();
    }

    private static Counter count(Telemetry telemetry, String outcome) {
        return telemetry.counter("binance.requests", "Requests to the Binance-compatible API", "outcome", outcome);
    }

    /** One request, from its arrival to its answer. */
    final class Attempt {
        private final boolean overRest;
        private Caller caller;
        private List<WindowLimit> orderLimits = List.of();
        private int weightOfFailure;

        private Attempt(Caller anonymous, boolean overRest) {
            this.overRest = overRest;
            caller = anonymous;
        }

        /** Returns the result, or fails with something that {@link BinanceError#from} translates. */
        Future<?> run(Supplier<Received> parser, BinanceRequest.Reader reader) {
            return Future.succeededFuture()
                    .compose(begun -> admit(parser, reader).run())
                    .andThen(result -> {
                        (result.succeeded() ? answered : refused).increment();
                        if (result.failed()) {
                            weights.add(payer(), weightOfFailure, clock.millis());
                        }
                    });
        }

        /** The party whose connections it uses: its user if it is signed, otherwise its address. */
        Party party() {
            return caller.party();
        }

        boolean isSigned() {
            return caller.isAuthenticated();
        }

        /** Tells a client of REST what it has used. */
        void putUsedLimits(MultiMap headers) {
            String weight = String.valueOf(weights.used(payer(), clock.millis()));
            headers.set("x-mbx-used-weight", weight).set("x-mbx-used-weight-" + weights.interval(), weight);
            orderLimits.forEach(limit -> headers.set(
                    "x-mbx-order-count-" + limit.interval(), String.valueOf(limit.used(party(), clock.millis()))));
        }

        List<JsonObject> usedLimits() {
            return Stream.concat(
                            orderLimits.stream().map(limit -> limit.document(party(), clock.millis())),
                            Stream.of(weights.document(payer(), clock.millis())))
                    .toList();
        }

        void answered(int bytes) {
            caller.answered(bytes);
        }

        private Party payer() {
            return venue.isSandbox() ? caller.machine() : party();
        }

        private BinanceRequest.Action admit(Supplier<Received> parser, BinanceRequest.Reader reader) {
            Received request;
            Optional<RequestSignature> signature;
            try {
                request = venue.isSandbox() ? weighByMachine(parser) : parser.get();
                if (request.operation().isOfListenKey()) {
                    identify(request);
                }
                signature = request.operation().isSigned() ? authenticate(request) : Optional.empty();
            } catch (BinanceError | Problem invalid) {
                caller.admit(false);
                throw invalid;
            }
            BinanceOperation operation = request.operation();
            if (!venue.isSandbox()) {
                weighByParty(operation, request.parameters());
            }
            venue.requireCurrent();
            BinanceRequest.Action action = reader.read(operation, new BinanceRequest(caller, request.parameters()));
            request.parameters().requireAllRead();
            if (operation.orders() > 0) {
                orderLimits = orders;
                creditFills(caller, () -> caller.trader().accountFor(AccountTrader.Operation.PLACE));
                // The longest wait comes first.
                orders.reversed().forEach(limit -> limit.require(party(), operation.orders(), clock.millis()));
            }
            if (operation.isUnsafeToReplay() && !venue.isSandbox()) {
                signature.ifPresent(this::useOnce);
            }
            orderLimits.forEach(limit -> limit.add(party(), operation.orders(), clock.millis()));
            return action;
        }

        private void identify(Received request) {
            BinanceOperation operation = request.operation();
            if (!listenKeys) {
                throw BinanceError.removed((overRest ? operation.route() : operation.method())
                        + ", which Binance has removed (a sandbox offers it if its scenario has listenKeys: true)");
            }
            caller = request.loggedOn().orElseGet(() -> caller.identify(key(request)));
        }

        /** Returns no signature for a request that relies on a logon. */
        private Optional<RequestSignature> authenticate(Received request) {
            if (request.loggedOn().isPresent()) {
                RequestSignature.requireInTime(request.parameters(), clock);
                caller = request.loggedOn().get();
                return Optional.empty();
            }
            String key = key(request);
            RequestSignature signature = RequestSignature.read(request.parameters(), clock);
            if (!signature.isHmac() && !venue.isSandbox()) {
                throw BinanceError.badSignature()
                        .because("Only HMAC keys are supported, whose signatures have 64 hexadecimal digits");
            }
            if (request.operation() == BinanceOperation.LOGON) {
                signature.requireFitForLogon();
            }
            caller = caller.authenticate(key, secret -> signature.signs(request.payload(), secret));
            return Optional.of(signature);
        }

        /** A request counts whatever its key is, and with the least weight if it cannot be read. */
        private Received weighByMachine(Supplier<Received> parser) {
            Received request;
            int weight;
            try {
                request = parser.get();
                weight = request.operation().isSpot() ? request.operation().weight(request.parameters()) : 0;
            } catch (BinanceError | Problem unreadable) {
                machines.admit(payer(), 1, overRest, clock.millis());
                weightOfFailure = 1;
                throw unreadable;
            }
            machines.admit(payer(), weight, overRest, clock.millis());
            if (request.operation().isFreeOnSuccess()) {
                weightOfFailure = weight;
            } else {
                weights.add(payer(), weight, clock.millis());
            }
            return request;
        }

        /** A program that has used up its weight can still cancel. */
        private void weighByParty(BinanceOperation operation, BinanceParameters parameters) {
            caller.admit(operation.cancels());
            int weight = operation.weight(parameters);
            if (!operation.cancels()) {
                weights.require(party(), weight, clock.millis());
            }
            weights.add(party(), weight, clock.millis());
        }

        private void useOnce(RequestSignature signature) {
            if (!caller.useOnce(signature.bytes(), signature.untilMillis())) {
                throw BinanceError.badSignature()
                        .because("Duplicate request. Give each request a unique timestamp or newClientOrderId");
            }
        }
    }
}
