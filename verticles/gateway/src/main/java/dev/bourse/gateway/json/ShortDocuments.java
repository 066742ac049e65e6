package dev.bourse.gateway.json;

import dev.bourse.exchange.protocol.ShortLimitSetDecoder;
import dev.bourse.exchange.state.ExchangeCollateral;
import dev.bourse.gateway.model.Account;
import dev.bourse.gateway.model.Asset;
import dev.bourse.gateway.model.ReadModel;
import dev.bourse.gateway.model.ShortEvent;
import dev.bourse.gateway.order.CommittedAnswer;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;

/** The JSON of short sales and their collateral, in the format of {@link Documents}. */
public final class ShortDocuments {

    private ShortDocuments() {}

    /** Adds the short sales of an account, if it ever had a limit for them or a debt. */
    static void put(JsonObject json, Account account, ReadModel model) {
        JsonArray currencies = new JsonArray();
        account.collaterals()
                .forEach((id, of) -> model.asset(id)
                        .ifPresent(asset -> currencies.add(collateral(
                                asset, of, of.shortfall(account.balance(asset).available())))));
        if (!currencies.isEmpty()) {
            json.put("reduceOnly", account.isReduceOnly()).put("shortSales", currencies);
        }
    }

    /** Makes the event of an output one about short sales. */
    static JsonObject put(JsonObject json, ShortEvent event, long sequence) {
        return switch (event) {
            case ShortEvent.Marked marked ->
                json.put("event", "marked")
                        .put("symbol", marked.instrument().symbol())
                        .put("quantity", marked.instrument().lot().text(marked.lots()))
                        .put("price", marked.instrument().tickAt(sequence).text(marked.price()))
                        .put("value", marked.instrument().quote().text(marked.value()));
            case ShortEvent.CollateralChanged changed ->
                json.put("event", "collateral")
                        .put("reduceOnly", changed.reduceOnly())
                        .put("shortSales", collateral(changed.asset(), changed.after(), changed.shortfall()));
        };
    }

    private static JsonObject collateral(Asset asset, ExchangeCollateral of, long shortfall) {
        return new JsonObject()
                .put("asset", asset.symbol())
                .put("maxShortValue", asset.text(of.limit()))
                .put("shortValue", asset.text(of.shortValue()))
                .put("orderValue", asset.text(of.orderValue()))
                .put("requiredCollateral", asset.text(of.required()))
                .put("collateral", asset.text(of.collateral()))
                .put("shortfall", asset.text(shortfall));
    }

    /** The limit that the exchange has set. */
    public static JsonObject limit(CommittedAnswer answer, Asset asset) {
        ShortLimitSetDecoder set = answer.lastOf(ShortLimitSetDecoder::new);
        return new JsonObject()
                .put("asset", asset.symbol())
                .put("before", new JsonObject().put("maxShortValue", asset.text(set.oldMaxShortValue())))
                .put("after", new JsonObject().put("maxShortValue", asset.text(set.maxShortValue())));
    }
}
