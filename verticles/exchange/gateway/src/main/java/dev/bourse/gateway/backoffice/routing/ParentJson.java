package dev.bourse.gateway.backoffice.routing;

import static dev.bourse.gateway.backoffice.routing.VenueJson.constant;
import static dev.bourse.platform.api.ApiDocument.unlessEmpty;

import dev.bourse.admin.store.UserDocuments;
import dev.bourse.gateway.backoffice.routing.algorithm.Algorithm;
import dev.bourse.gateway.backoffice.routing.algorithm.ParentInstruction;
import dev.bourse.gateway.backoffice.routing.algorithm.ParentOrder;
import dev.bourse.gateway.backoffice.routing.algorithm.ParentTerms;
import dev.bourse.gateway.backoffice.routing.algorithm.SliceSchedule;
import dev.bourse.gateway.backoffice.routing.algorithm.VolumeCurve;
import dev.bourse.gateway.backoffice.routing.algorithm.WorkingSlice;
import dev.bourse.gateway.backoffice.store.ParentStore;
import dev.bourse.platform.api.Api;
import dev.bourse.platform.api.ApiDocument;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.math.BigDecimal;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Parent orders as JSON. The database has the fields of the API, and what an algorithm needs to continue. */
final class ParentJson {
    private static final long SECOND = 1_000_000;

    private ParentJson() {}

    /** An order for the API. */
    static Api.ParentOrder document(ParentStore.Stored stored) {
        ParentOrder order = read(stored);
        Api.ParentOrder json =
                new Api.ParentOrder().id(String.valueOf(stored.id())).with(visible(order));
        if (order.instruction().algorithm() == Algorithm.VWAP) {
            json.flatProfile(order.instruction().curve().equals(VolumeCurve.FLAT));
        }
        return json.working(order.progress().working().isPresent());
    }

    /** An order for the database. */
    static String write(ParentOrder order) {
        ParentInstruction instruction = order.instruction();
        VolumeCurve curve = instruction.curve();
        ParentOrder.Progress progress = order.progress();
        JsonObject json = visible(order)
                .json()
                .put("credential", instruction.owner().credential())
                .put("sequence", instruction.owner().sequence())
                .put("lotSize", instruction.lot().toPlainString())
                .put(
                        "curve",
                        JsonObject.of("origin", curve.origin(), "part", curve.partLength())
                                .put("weights", new JsonArray(curve.weights())))
                .put("next", progress.next())
                .put("schedule", writeSchedule(progress.schedule()));
        progress.working().ifPresent(slice -> json.put("slice", writeSlice(slice)));
        return UserDocuments.addTo(json, instruction.owner().limits()).encode();
    }

    static ParentOrder read(ParentStore.Stored stored) {
        JsonObject json = new JsonObject(stored.content());
        Api.ParentOrder visible = new Api.ParentOrder(json);
        return new ParentOrder(
                readInstruction(visible),
                new ParentTerms(
                        visible.quantity(),
                        visible.price(),
                        visible.endTime(),
                        visible.intervalSeconds().orElseThrow() * SECOND,
                        visible.participationBps().orElse(0L).intValue(),
                        visible.displayQuantity().orElse(BigDecimal.ZERO)),
                new ParentOrder.Progress(
                        constant(visible.status(), ParentOrder.Status.class),
                        visible.reason().orElse(""),
                        VenueJson.readFills(json),
                        (int) visible.decisions(),
                        json.getLong("next"),
                        readSchedule(json.getJsonObject("schedule")),
                        Optional.ofNullable(json.getJsonObject("slice")).map(ParentJson::readSlice)));
    }

    private static Api.ParentOrder visible(ParentOrder order) {
        ParentInstruction instruction = order.instruction();
        ParentTerms terms = order.terms();
        ParentOrder.Progress progress = order.progress();
        Api.ParentOrder json = new Api.ParentOrder()
                .account(instruction.owner().account())
                .user(instruction.owner().user())
                .symbol(instruction.symbol())
                .side(instruction.buy() ? "buy" : "sell")
                .algorithm(instruction.algorithm())
                .paper(instruction.paper())
                .quantity(terms.quantity())
                .startTime(instruction.start())
                .endTime(terms.end())
                .intervalSeconds(terms.interval() / SECOND)
                .status(progress.status())
                .decisions(progress.decisions())
                .reason(unlessEmpty(progress.reason()))
                .clientOrderId(unlessEmpty(instruction.owner().clientOrderId()))
                .price(terms.limit().orElse(null));
        if (instruction.algorithm() == Algorithm.POV) {
            json.participationBps(terms.participationBps());
        }
        if (instruction.algorithm() == Algorithm.ICEBERG) {
            json.displayQuantity(terms.displayQuantity());
        }
        Api.ChildResult fills = VenueJson.writeFills(progress.filled());
        return json.filledQuantity(fills.filledQuantity())
                .value(fills.value())
                .fee(fills.fee())
                .averagePrice(fills.averagePrice().orElse(null));
    }

    private static ParentInstruction readInstruction(Api.ParentOrder visible) {
        JsonObject json = visible.json();
        JsonObject curve = json.getJsonObject("curve");
        List<Long> weights = curve.getJsonArray("weights").stream()
                .map(weight -> ((Number) weight).longValue())
                .toList();
        return new ParentInstruction(
                new ParentInstruction.Owner(
                        (int) visible.account(),
                        visible.user(),
                        json.getString("credential"),
                        visible.clientOrderId().orElse(""),
                        json.getLong("sequence"),
                        UserDocuments.of(json)),
                visible.symbol(),
                visible.side().equals("buy"),
                constant(visible.algorithm(), Algorithm.class),
                visible.paper(),
                decimal(json, "lotSize"),
                visible.startTime(),
                new VolumeCurve(curve.getLong("origin"), curve.getLong("part"), weights));
    }

    private static JsonObject writeSchedule(SliceSchedule schedule) {
        JsonObject counters = new JsonObject();
        schedule.counters().forEach((since, counter) -> counters.put(since.toString(), counter.toPlainString()));
        return JsonObject.of("start", schedule.start(), "counters", counters)
                .put("filled", schedule.filledBefore().toPlainString())
                .put("volume", schedule.volume().toPlainString());
    }

    private static SliceSchedule readSchedule(JsonObject json) {
        JsonObject stored = json.getJsonObject("counters");
        Map<Long, BigDecimal> counters = new TreeMap<>();
        stored.fieldNames().forEach(since -> counters.put(Long.valueOf(since), decimal(stored, since)));
        return new SliceSchedule(json.getLong("start"), decimal(json, "filled"), decimal(json, "volume"), counters);
    }

    private static JsonObject writeSlice(WorkingSlice slice) {
        return VenueJson.writeFills(slice.filledBefore())
                .json()
                .put("children", ApiDocument.array(VenueJson.writeChildren(slice.children())))
                .put("deadline", slice.deadline())
                .put("sequence", slice.sequence())
                .put("withdrawn", slice.withdrawn());
    }

    private static WorkingSlice readSlice(JsonObject json) {
        List<Api.ChildOrder> children = json.getJsonArray("children").stream()
                .map(child -> new Api.ChildOrder((JsonObject) child))
                .toList();
        return new WorkingSlice(
                VenueJson.readChildren(children),
                json.getLong("deadline"),
                json.getLong("sequence"),
                VenueJson.readFills(json),
                json.getBoolean("withdrawn"));
    }

    private static BigDecimal decimal(JsonObject json, String name) {
        return new BigDecimal(json.getString(name, "0"));
    }
}
