package dev.bourse.gateway.backoffice.routing;

import static dev.bourse.gateway.backoffice.routing.VenueJson.array;
import static dev.bourse.gateway.backoffice.routing.VenueJson.constant;
import static dev.bourse.gateway.backoffice.routing.VenueJson.decimal;
import static dev.bourse.gateway.backoffice.routing.VenueJson.putUnlessEmpty;

import dev.bourse.gateway.backoffice.routing.venue.ChildResult;
import dev.bourse.gateway.backoffice.routing.venue.GlobalBook;
import dev.bourse.gateway.backoffice.routing.venue.RouteRequest;
import dev.bourse.gateway.backoffice.routing.venue.RoutingDecision;
import dev.bourse.gateway.backoffice.routing.venue.VenueQuotes;
import dev.bourse.gateway.backoffice.store.ParentStore;
import dev.bourse.gateway.order.Fields;
import dev.bourse.platform.access.Secret;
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
        String content = write(decision).put("sequence", sequence).encode();
        return new ParentStore.Sealed(number, content, key.sign(sealed(order, number, content)), "[]");
    }

    /** New results for a decision that is stored. */
    static ParentStore.Sealed results(int number, List<ChildResult> results) {
        return new ParentStore.Sealed(
                number, "", "", array(results, DecisionRecords::result).encode());
    }

    /** The record for the API. It is verified if it is unchanged and its inputs give its child orders again. */
    JsonObject document(long order, ParentStore.Sealed stored) {
        JsonObject content = new JsonObject(stored.content());
        boolean verified = key.verifies(sealed(order, stored.number(), stored.content()), stored.seal())
                && read(content).isReproducible();
        return content.put("number", stored.number())
                .put("results", new JsonArray(stored.results()))
                .put("verified", verified);
    }

    private static String sealed(long order, int number, String content) {
        return order + "\n" + number + "\n" + content;
    }

    private static JsonObject result(ChildResult result) {
        JsonObject json = VenueJson.writeFills(result.filled()).put("status", Fields.word(result.status()));
        putUnlessEmpty(json, "orderId", result.orderId());
        putUnlessEmpty(json, "reason", result.reason());
        return json;
    }

    private static JsonObject write(RoutingDecision decision) {
        RouteRequest request = decision.request();
        long time = decision.book().time();
        JsonObject json = JsonObject.of("time", time, "rule", RoutingDecision.RULE)
                .put("mode", Fields.word(request.mode()))
                .put("side", request.buy() ? "buy" : "sell")
                .put("quantity", request.quantity().toPlainString())
                .put("lotSize", request.lot().toPlainString())
                .put("latencyBps", request.latencyBps());
        request.limit().ifPresent(limit -> json.put("price", limit.toPlainString()));
        JsonArray venues = array(decision.book().venues(), venue -> writeVenue(venue, request.buy(), time));
        return json.put("venues", venues).put("children", VenueJson.writeChildren(decision.children()));
    }

    private static JsonObject writeVenue(VenueQuotes venue, boolean buy, long time) {
        return VenueJson.venue(venue, time)
                .put("levels", array(venue.against(buy), quote -> VenueJson.priced(quote.price(), quote.quantity())));
    }

    private static RoutingDecision read(JsonObject json) {
        boolean buy = json.getString("side").equals("buy");
        long time = json.getLong("time");
        return new RoutingDecision(
                new RouteRequest(
                        buy,
                        decimal(json, "quantity"),
                        decimal(json, "lotSize"),
                        VenueJson.limit(json),
                        constant(json, "mode", RouteRequest.Mode.class),
                        json.getInteger("latencyBps")),
                new GlobalBook(time, VenueJson.list(json, "venues", venue -> readVenue(venue, buy, time))),
                VenueJson.readChildren(json));
    }

    private static VenueQuotes readVenue(JsonObject json, boolean buy, long time) {
        List<VenueQuotes.Quote> levels = VenueJson.quotes(json, "levels");
        return new VenueQuotes(
                json.getString("venue"),
                constant(json, "access", VenueQuotes.Access.class),
                time - json.getLong("ageMicros", time),
                json.getLong("latencyMicros", 0L),
                json.getInteger("feeBps"),
                buy ? List.of() : levels,
                buy ? levels : List.of());
    }
}
