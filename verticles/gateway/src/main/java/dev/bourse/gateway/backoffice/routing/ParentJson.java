package dev.bourse.gateway.backoffice.routing;

import static dev.bourse.gateway.backoffice.routing.VenueJson.constant;
import static dev.bourse.gateway.backoffice.routing.VenueJson.decimal;
import static dev.bourse.gateway.backoffice.routing.VenueJson.putUnlessEmpty;

import dev.bourse.gateway.backoffice.routing.algorithm.Algorithm;
import dev.bourse.gateway.backoffice.routing.algorithm.ParentInstruction;
import dev.bourse.gateway.backoffice.routing.algorithm.ParentOrder;
import dev.bourse.gateway.backoffice.routing.algorithm.ParentTerms;
import dev.bourse.gateway.backoffice.routing.algorithm.SliceSchedule;
import dev.bourse.gateway.backoffice.routing.algorithm.VolumeCurve;
import dev.bourse.gateway.backoffice.routing.algorithm.WorkingSlice;
import dev.bourse.gateway.backoffice.store.ParentStore;
import dev.bourse.gateway.json.KeyLimitsJson;
import dev.bourse.gateway.order.Fields;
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
    static JsonObject document(ParentStore.Stored stored) {
        ParentOrder order = read(stored);
        JsonObject json = JsonObject.of("id", String.valueOf(stored.id())).mergeIn(visible(order));
        if (order.instruction().algorithm() == Algorithm.VWAP) {
            json.put("flatProfile", order.instruction().curve().equals(VolumeCurve.FLAT));
        }
        return json.put("working", order.progress().working().isPresent());
    }

    /** An order for the database. */
    static String write(ParentOrder order) {
        ParentInstruction instruction = order.instruction();
        VolumeCurve curve = instruction.curve();
        ParentOrder.Progress progress = order.progress();
        JsonObject json = visible(order)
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
        return KeyLimitsJson.addTo(json, instruction.owner().limits()).encode();
    }

    static ParentOrder read(ParentStore.Stored stored) {
        JsonObject json = new JsonObject(stored.content());
        return new ParentOrder(
                readInstruction(json),
                new ParentTerms(
                        decimal(json, "quantity"),
                        VenueJson.limit(json),
                        json.getLong("endTime"),
                        json.getLong("intervalSeconds") * SECOND,
                        json.getInteger("participationBps", 0),
                        decimal(json, "displayQuantity")),
                new ParentOrder.Progress(
                        constant(json, "status", ParentOrder.Status.class),
                        json.getString("reason", ""),
                        VenueJson.readFills(json),
                        json.getInteger("decisions"),
                        json.getLong("next"),
                        readSchedule(json.getJsonObject("schedule")),
                        Optional.ofNullable(json.getJsonObject("slice")).map(ParentJson::readSlice)));
    }

    private static JsonObject visible(ParentOrder order) {
        ParentInstruction instruction = order.instruction();
        ParentTerms terms = order.terms();
        ParentOrder.Progress progress = order.progress();
        JsonObject json = new JsonObject()
                .put("account", instruction.owner().account())
                .put("user", instruction.owner().user())
                .put("symbol", instruction.symbol())
                .put("side", instruction.buy() ? "buy" : "sell")
                .put("algorithm", Fields.word(instruction.algorithm()))
                .put("paper", instruction.paper())
                .put("quantity", terms.quantity().toPlainString())
                .put("startTime", instruction.start())
                .put("endTime", terms.end())
                .put("intervalSeconds", terms.interval() / SECOND)
                .put("status", Fields.word(progress.status()))
                .put("decisions", progress.decisions());
        putUnlessEmpty(json, "reason", progress.reason());
        putUnlessEmpty(json, "clientOrderId", instruction.owner().clientOrderId());
        terms.limit().ifPresent(limit -> json.put("price", limit.toPlainString()));
        if (instruction.algorithm() == Algorithm.POV) {
            json.put("participationBps", terms.participationBps());
        }
        if (instruction.algorithm() == Algorithm.ICEBERG) {
            json.put("displayQuantity", terms.displayQuantity().toPlainString());
        }
        return json.mergeIn(VenueJson.writeFills(progress.filled()));
    }

    private static ParentInstruction readInstruction(JsonObject json) {
        JsonObject curve = json.getJsonObject("curve");
        List<Long> weights = curve.getJsonArray("weights").stream()
                .map(weight -> ((Number) weight).longValue())
                .toList();
        return new ParentInstruction(
                new ParentInstruction.Owner(
                        json.getInteger("account"),
                        json.getString("user"),
                        json.getString("credential"),
                        json.getString("clientOrderId", ""),
                        json.getLong("sequence"),
                        KeyLimitsJson.of(json)),
                json.getString("symbol"),
                json.getString("side").equals("buy"),
                constant(json, "algorithm", Algorithm.class),
                json.getBoolean("paper"),
                decimal(json, "lotSize"),
                json.getLong("startTime"),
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
                .put("children", VenueJson.writeChildren(slice.children()))
                .put("deadline", slice.deadline())
                .put("sequence", slice.sequence())
                .put("withdrawn", slice.withdrawn());
    }

    private static WorkingSlice readSlice(JsonObject json) {
        return new WorkingSlice(
                VenueJson.readChildren(json),
                json.getLong("deadline"),
                json.getLong("sequence"),
                VenueJson.readFills(json),
                json.getBoolean("withdrawn"));
    }
}
