package dev.bourse.gateway.backoffice.market;

import dev.bourse.gateway.json.Documents;
import dev.bourse.gateway.json.RuleDocuments;
import dev.bourse.gateway.model.Asset;
import dev.bourse.gateway.model.ListedInstrument;
import dev.bourse.gateway.model.ReadModel;
import dev.bourse.platform.request.Call;
import io.vertx.core.json.JsonObject;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * An asset or an instrument as the API shows it. Equal values have equal texts here, however a file has written them.
 *
 * @param fixed the fields that never change
 * @param rules the other fields, by the call that changes them
 */
record Listed(JsonObject fixed, Map<Call, JsonObject> rules) {
    /** What can be listed. */
    enum Kind {
        ASSET(Call.ADD_ASSET, "asset"),
        INSTRUMENT(Call.ADD_INSTRUMENT, "symbol");

        /** The call that lists it. */
        final Call add;
        /** The name of the parameter for its symbol in the calls that change its rules. */
        final String parameter;

        Kind(Call add, String parameter) {
            this.add = add;
            this.parameter = parameter;
        }
    }

    static Optional<Listed> find(ReadModel model, Kind kind, String symbol) {
        return switch (kind) {
            case ASSET -> model.asset(symbol).map(asset -> of(asset, model));
            case INSTRUMENT -> model.instrument(symbol).map(instrument -> of(instrument, model));
        };
    }

    private static Listed of(Asset asset, ReadModel model) {
        return new Listed(
                MarketCalls.document(asset).json(),
                Map.of(
                        Call.SET_APPROVAL_LIMIT,
                        JsonObject.of("amount", asset.text(model.transfers().approvalLimit(asset)))));
    }

    private static Listed of(ListedInstrument instrument, ReadModel model) {
        JsonObject document =
                Documents.instrument(instrument, model, /* prefunded= */ true).json();
        JsonObject all = RuleDocuments.rules(instrument).json();
        // A market file applies its rules in this order.
        Map<Call, JsonObject> rules = new LinkedHashMap<>();
        rules.put(Call.SET_MARGIN_TERMS, all.getJsonObject("margin"));
        rules.put(Call.SET_LIMITS, all.getJsonObject("limits"));
        rules.put(Call.SET_BOUNDS, all.getJsonObject("bounds"));
        rules.put(Call.SET_TICKS, JsonObject.of("tickSize", document.getValue("tickSize")));
        rules.put(Call.SET_FEES, all.getJsonObject("fees"));
        rules.put(Call.SET_DURATIONS, all.getJsonObject("durations"));
        rules.put(Call.SET_MATCHING_POLICY, JsonObject.of("matchingPolicy", document.getValue("matchingPolicy")));
        rules.put(Call.SET_PRICE_BAND, all.getJsonObject("priceBand", new JsonObject()));
        document.fieldNames().retainAll(List.of("base", "quote", "lotSize"));
        return new Listed(document, rules);
    }
}
