package dev.bourse.gateway.json;

import dev.bourse.exchange.account.Accounts;
import dev.bourse.gateway.model.AccountEvent;
import dev.bourse.gateway.model.BalanceEvent;
import dev.bourse.gateway.model.EventCursor;
import dev.bourse.gateway.order.Fields;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.Objects;

/** The private stream as JSON. An event of an order carries the balances that it has changed, so it stays one event. */
public final class EventDocuments {
    private EventDocuments() {}

    /** The effect of one output on an account. */
    public static JsonObject of(EventCursor.Entry entry) {
        AccountEvent ofOrder = entry.ofOrder();
        BalanceEvent ofBalances = entry.ofBalances();
        JsonObject json = ofOrder == null ? alone(Objects.requireNonNull(ofBalances)) : OrderDocuments.event(ofOrder);
        if (ofBalances != null) {
            json.put(
                    "balances",
                    new JsonArray(ofBalances.balances().stream()
                            .map(EventDocuments::balance)
                            .toList()));
        }
        return json;
    }

    private static JsonObject alone(BalanceEvent event) {
        JsonObject json = new JsonObject()
                .put("event", "balance")
                .put("sequence", event.sequence())
                .put("time", event.timeMicros())
                .put("cause", Fields.word(event.cause()));
        event.shortSales().forEach(of -> ShortDocuments.put(json, of, event.sequence()));
        return event.account() >= Accounts.FIRST_OF_FIRMS ? json.put("account", event.account()) : json;
    }

    private static JsonObject balance(BalanceEvent.Amounts amounts) {
        return new JsonObject()
                .put("asset", amounts.asset().symbol())
                .put("available", amounts.asset().text(amounts.available()))
                .put("held", amounts.asset().text(amounts.held()));
    }
}
