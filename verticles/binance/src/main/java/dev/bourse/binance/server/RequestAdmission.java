package dev.bourse.binance.server;

import dev.bourse.binance.protocol.BinanceError;
import dev.bourse.binance.protocol.BinanceOperation;
import dev.bourse.binance.protocol.BinanceParameters;
import dev.bourse.binance.protocol.BinanceRequest;
import dev.bourse.dialect.Caller;
import dev.bourse.dialect.TradingVenue;
import dev.bourse.platform.http.limit.Address;
import dev.bourse.platform.http.limit.Party;
import dev.bourse.platform.http.problem.Problem;
import dev.bourse.platform.telemetry.Counter;
import dev.bourse.platform.telemetry.Telemetry;
import dev.bourse.platform.time.Clock;
import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The checks for each request of REST and of the WebSocket API: its signature, the gateway's rate limits and Binance's
 * rate limits.
 */
public final class RequestAdmission {
    private static final Pattern KEY = Pattern.compile("[!-~]{1,128}");

    private final TradingVenue venue;
    private final WindowLimit weights;
    private final WindowLimit orders;
    private final Clock clock;
    private final Counter answered;
    private final Counter refused;

    /**
     * A request that nothing has checked yet.
     *
     * @param key empty if none was sent
     * @param payload the text that its signature must cover
     */
    record Received(BinanceOperation operation, BinanceParameters parameters, String key, String payload) {}

    public RequestAdmission(TradingVenue venue, WindowLimit weights, WindowLimit orders) {
        this.venue = venue;
        this.weights = weights;
        this.orders = orders;
        clock = venue.clock();
        answered = count(venue.telemetry(), "answered");
        refused = count(venue.telemetry(), "refused");
    }

    Attempt begin(Address address) {
        return new Attempt(venue.anonymous(address));
    }

    /** Counts a message that is not an operation against the rate limit of its address. */
    void admitPublic(Address address) {
        venue.anonymous(address).admit(false);
    }

    List<JsonObject> limits() {
        return List.of(weights.document(), orders.document());
    }

    JsonObject orderCount(BinanceRequest request) {
        return orders.document(orders.used(request.caller().party(), clock.millis()));
    }

    private static Counter count(Telemetry telemetry, String outcome) {
        return telemetry.counter("binance.requests", "requests of the API for Binance's clients", "outcome", outcome);
    }

    /** One request, from its arrival to its answer. */
    final class Attempt {
        private Caller caller;
        private boolean placesOrders;

        private Attempt(Caller anonymous) {
            caller = anonymous;
        }

        /** Returns the result, or fails with something that {@link BinanceError#from} translates. */
        Future<?> run(Supplier<Received> parser, BinanceRequest.Reader reader) {
            return Future.succeededFuture()
                    .compose(begun -> admit(parser, reader).run())
                    .onComplete(result -> (result.succeeded() ? answered : refused).increment());
        }

        /** The party that the request is charged to: its user if it is signed, otherwise its address. */
        Party party() {
            return caller.party();
        }

        boolean isSigned() {
            return caller.isAuthenticated();
        }

        int usedWeight() {
            return weights.used(party(), clock.millis());
        }

        OptionalInt usedOrders() {
            return placesOrders ? OptionalInt.of(orders.used(party(), clock.millis())) : OptionalInt.empty();
        }

        List<JsonObject> usedLimits() {
            return Stream.concat(
                            usedOrders().stream().mapToObj(orders::document), Stream.of(weights.document(usedWeight())))
                    .toList();
        }

        void answered(int bytes) {
            caller.answered(bytes);
        }

        private BinanceRequest.Action admit(Supplier<Received> parser, BinanceRequest.Reader reader) {
            Received request;
            Optional<RequestSignature> signature;
            try {
                request = parser.get();
                signature = request.operation().isSigned() ? Optional.of(authenticate(request)) : Optional.empty();
            } catch (BinanceError | Problem invalid) {
                caller.admit(false);
                throw invalid;
            }
            BinanceOperation operation = request.operation();
            weigh(operation, request.parameters());
            venue.requireCurrent();
            BinanceRequest.Action action = reader.read(operation, new BinanceRequest(caller, request.parameters()));
            request.parameters().requireAllRead();
            placesOrders = operation.orders() > 0;
            orders.require(party(), operation.orders(), clock.millis());
            if (operation.isUnsafeToReplay()) {
                useOnce(signature.orElseThrow());
                orders.add(party(), operation.orders(), clock.millis());
            }
            return action;
        }

        private RequestSignature authenticate(Received request) {
            if (!KEY.matcher(request.key()).matches()) {
                throw BinanceError.of(-2014, "API-key format invalid.").status(401);
            }
            RequestSignature signature = RequestSignature.read(request.parameters(), clock.millis());
            caller = caller.authenticate(request.key(), secret -> signature.signs(request.payload(), secret));
            return signature;
        }

        /** A program that has used up its weight can still cancel. */
        private void weigh(BinanceOperation operation, BinanceParameters parameters) {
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
                        .because("The request came before. Give each its own timestamp or newClientOrderId");
            }
        }
    }
}
