package dev.bourse.gateway.backoffice.routing;

import static dev.bourse.gateway.backoffice.routing.VenueJson.constant;
import static dev.bourse.platform.api.ApiDocument.unlessEmpty;

import dev.bourse.gateway.backoffice.routing.venue.ChildResult;
import dev.bourse.gateway.backoffice.routing.venue.GlobalBook;
import dev.bourse.gateway.backoffice.routing.venue.RouteRequest;
import dev.bourse.gateway.backoffice.routing.venue.RoutingDecision;
import dev.bourse.gateway.backoffice.routing.venue.VenueQuotes;
import dev.bourse.gateway.backoffice.store.ParentStore;
import dev.bourse.platform.access.Secret;
import dev.bourse.platform.api.Api;
import dev.bourse.platform.api.ApiDocument;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.List;

/** Writes and verifies the records of routing decisions. A seal binds each one to its order and its number. */
final class DecisionRecords {
    private final Secret key;

    /** @param secret of all gateways. The database does not have it */
    DecisionRecords(Secret secret) {
        key = secret.derive("routing");
    }

    /** @param sequence the last output of the exchange that Bourse's book includes */
    ParentStore.Sealed seal(long order, int number, RoutingDecision decision, long sequence) {
        String content = write(decision).sequence(sequence).json().encode();
        return new ParentStore.Sealed(number, content, key.sign(sealed(order, number, content)), "[]");
    }

    /** New results for a decision that is stored. */
    static ParentStore.Sealed results(int number, List<ChildResult> results) {
        return new ParentStore.Sealed(
                number,
                "",
                "",
                ApiDocument.array(results.stream().map(DecisionRecords::result).toList())
                        .encode());
    }

    /** The record for the API. It is verified if it is unchanged and its inputs give its child orders again. */
    Api.RoutingDecision document(long order, ParentStore.Sealed stored) {
        Api.RoutingDecision content = new Api.RoutingDecision(new JsonObject(stored.content()));
        boolean verified = key.verifies(sealed(order, stored.number(), stored.content()), stored.seal())
                && read(content).isReproducible();
        List<Api.ChildResult> results = new JsonArray(stored.results())
                .stream()
                        .map(result -> new Api.ChildResult((JsonObject) result))
                        .toList();
        return content.number(stored.number()).results(results).verified(verified);
    }

    private static String sealed(long order, int number, String content) {
        return order + "\n" + number + "\n" + content;
    }

    private static Api.ChildResult result(ChildResult result) {
        return VenueJson.writeFills(result.filled())
                .status(result.status())
                .orderId(unlessEmpty(result.orderId()))
                .reason(unlessEmpty(result.reason()));
    }

    private static Api.RoutingDecision write(RoutingDecision decision) {
        RouteRequest request = decision.request();
        long time = decision.book().time();
        return new Api.RoutingDecision()
                .time(time)
                .rule(RoutingDecision.RULE)
                .mode(request.mode())
                .side(request.buy() ? "buy" : "sell")
                .quantity(request.quantity())
                .lotSize(request.lot())
                .latencyBps(request.latencyBps())
                .price(request.limit().orElse(null))
                .venues(decision.book().venues().stream()
                        .map(venue -> writeVenue(venue, request.buy(), time))
                        .toList())
                .children(VenueJson.writeChildren(decision.children()));
    }

    private static Api.RoutingVenue writeVenue(VenueQuotes venue, boolean buy, long time) {
        return VenueJson.venue(venue, time).levels(VenueJson.writeQuotes(venue.against(buy)));
    }

    private static RoutingDecision read(Api.RoutingDecision json) {
        boolean buy = json.side().equals("buy");
        long time = json.time();
        List<VenueQuotes> venues =
                json.venues().stream().map(venue -> readVenue(venue, buy, time)).toList();
        return new RoutingDecision(
                new RouteRequest(
                        buy,
                        json.quantity(),
                        json.lotSize(),
                        json.price(),
                        constant(json.mode(), RouteRequest.Mode.class),
                        (int) json.latencyBps()),
                new GlobalBook(time, venues),
                VenueJson.readChildren(json.children()));
    }

    private static VenueQuotes readVenue(Api.RoutingVenue json, boolean buy, long time) {
        List<VenueQuotes.Quote> levels = VenueJson.readQuotes(json.levels());
        return new VenueQuotes(
                json.venue(),
                constant(json.access(), VenueQuotes.Access.class),
                time - json.ageMicros().orElse(time),
                json.latencyMicros().orElse(0L),
                (int) json.feeBps(),
                buy ? List.of() : levels,
                buy ? levels : List.of());
    }
}
