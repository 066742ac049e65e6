package dev.bourse.gateway.json;

import dev.bourse.exchange.account.Accounts;
import dev.bourse.exchange.protocol.CancelReason;
import dev.bourse.gateway.model.Account;
import dev.bourse.gateway.model.AccountEvent;
import dev.bourse.gateway.model.Asset;
import dev.bourse.gateway.model.Balance;
import dev.bourse.gateway.model.ListedInstrument;
import dev.bourse.gateway.model.Order;
import dev.bourse.gateway.model.ReadModel;
import dev.bourse.gateway.model.Transfer;
import dev.bourse.gateway.order.CommandOutcome;
import dev.bourse.gateway.order.Fields;
import dev.bourse.gateway.users.identity.KycDocument;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The JSON documents of the API. Prices, quantities and amounts are decimal texts. Ids are texts, because they can
 * exceed the numbers of a browser. Times are microseconds since 1970 UTC.
 */
public final class Documents {
    private Documents() {}

    /** An order with its present state. */
    public static JsonObject order(Order order) {
        ListedInstrument instrument = order.instrument();
        JsonObject json = new JsonObject()
                .put("id", String.valueOf(order.id()))
                .put("symbol", instrument.symbol())
                .put("side", Fields.word(order.side()))
                .put("orderType", OptionDocuments.type(order))
                .put("timeInForce", Fields.word(order.timeInForce()))
                .put("postOnly", order.postOnly())
                .put("quantity", instrument.lot().text(order.quantity()))
                .put("filledQuantity", instrument.lot().text(order.filled()))
                .put("remainingQuantity", instrument.lot().text(order.remaining()))
                .put("status", Fields.word(order.status()))
                .put("creationTime", order.createdMicros())
                .put("updateTime", order.updatedMicros());
        putAccount(json, order);
        putPrice(json, "price", instrument, order.price());
        OptionDocuments.putOptions(json, order, order.stopPrice());
        if (order.isTriggered()) {
            json.put("triggered", true);
        }
        return putReason(putTrading(putId(json, order.clientOrderId()), order), order.cancelReason());
    }

    /** An order in the answer to its own command. */
    public static JsonObject order(CommandOutcome outcome, ListedInstrument instrument, long sequence) {
        JsonObject json = new JsonObject()
                .put("id", String.valueOf(outcome.orderId()))
                .put("symbol", instrument.symbol())
                .put("creationTime", outcome.timeMicros())
                .put("quantity", instrument.lot().text(outcome.quantity()))
                .put("filledQuantity", instrument.lot().text(outcome.filled()))
                .put("remainingQuantity", instrument.lot().text(outcome.remaining()))
                .put("status", Fields.word(outcome.status()))
                .put("sequence", sequence);
        putTrading(json, instrument, outcome.filled(), outcome.value(), outcome.fee());
        return putReason(putId(json, outcome.clientOrderId()), outcome.cancelReason());
    }

    /** The answer to a cancellation. */
    public static JsonObject cancelled(CommandOutcome outcome, ListedInstrument instrument, long sequence) {
        return putId(
                new JsonObject()
                        .put("id", String.valueOf(outcome.orderId()))
                        .put("status", Fields.word(outcome.status()))
                        .put("filledQuantity", instrument.lot().text(outcome.filled()))
                        .put("cancelledQuantity", instrument.lot().text(outcome.cancelled()))
                        .put("sequence", sequence),
                outcome.clientOrderId());
    }

    /** An order of the read model, in the format of an answer. */
    public static JsonObject answer(Order order, long sequence) {
        JsonObject json = new JsonObject()
                .put("id", String.valueOf(order.id()))
                .put("symbol", order.instrument().symbol())
                .put("creationTime", order.createdMicros())
                .put("quantity", order.instrument().lot().text(order.quantity()))
                .put("filledQuantity", order.instrument().lot().text(order.filled()))
                .put("remainingQuantity", order.instrument().lot().text(order.remaining()))
                .put("status", Fields.word(order.status()))
                .put("sequence", sequence);
        return putReason(putTrading(putId(json, order.clientOrderId()), order), order.cancelReason());
    }

    /** An event of an order, for WebSocket and REST. */
    public static JsonObject event(AccountEvent event) {
        Order order = event.order();
        ListedInstrument instrument = order.instrument();
        JsonObject json = new JsonObject()
                .put("sequence", event.sequence())
                .put("time", event.timeMicros())
                .put("orderId", String.valueOf(order.id()))
                .put("symbol", instrument.symbol())
                .put("side", Fields.word(order.side()));
        putAccount(json, order);
        putId(json, order.clientOrderId());
        return switch (event) {
            case AccountEvent.Accepted accepted -> accepted(json.put("event", "accepted"), accepted);
            case AccountEvent.Executed executed -> executed(json.put("event", "executed"), executed);
            case AccountEvent.Cancelled cancelled ->
                json.put("event", "cancelled")
                        .put("quantity", instrument.lot().text(cancelled.quantity()))
                        .put("reason", Fields.word(cancelled.reason()));
            case AccountEvent.Replaced replaced -> replaced(json.put("event", "replaced"), replaced);
            case AccountEvent.Triggered triggered -> json.put("event", "triggered");
        };
    }

    private static JsonObject accepted(JsonObject json, AccountEvent.Accepted accepted) {
        Order order = accepted.order();
        ListedInstrument instrument = order.instrument();
        json.put("orderType", OptionDocuments.type(order))
                .put("timeInForce", Fields.word(order.timeInForce()))
                .put("postOnly", order.postOnly())
                .put("quantity", instrument.lot().text(accepted.quantity()));
        putPrice(json, "price", instrument, accepted.price());
        return OptionDocuments.putOptions(json, order, order.firstStopPrice());
    }

    private static JsonObject replaced(JsonObject json, AccountEvent.Replaced replaced) {
        ListedInstrument instrument = replaced.order().instrument();
        putPrice(json, "price", instrument, replaced.amounts().price())
                .put("quantity", instrument.lot().text(replaced.amounts().quantity()))
                .put("remainingQuantity", instrument.lot().text(replaced.remaining()))
                .put("keptPriority", replaced.keptPriority());
        OptionDocuments.putStop(json, replaced.order(), replaced.amounts().stopPrice());
        return replaced.automatic() ? json.put("automatic", true) : json;
    }

    /** An execution in a list of REST. */
    public static JsonObject execution(AccountEvent.Executed executed) {
        Order order = executed.order();
        JsonObject json = new JsonObject()
                .put("id", String.valueOf(executed.sequence()))
                .put("orderId", String.valueOf(order.id()))
                .put("symbol", order.instrument().symbol())
                .put("side", Fields.word(order.side()))
                .put("time", executed.timeMicros())
                .put("sequence", executed.sequence());
        putAccount(json, order);
        return executed(putId(json, order.clientOrderId()), executed);
    }

    /** An account with its status. */
    public static JsonObject account(Account account, ReadModel model) {
        JsonArray balances = new JsonArray();
        (account.isFirm() ? model.firms().get(account.id()).balances() : account.balances())
                .forEach((id, balance) -> model.asset(id).ifPresent(asset -> balances.add(balance(asset, balance))));
        JsonObject json = FirmDocuments.summary(account);
        if (account.isBlock()) {
            json.put("unallocated", FirmDocuments.unallocated(account, model));
        }
        return json.put("balances", balances).put("sequence", model.applied());
    }

    /** A deposit or a withdrawal. */
    public static JsonObject transfer(Transfer transfer) {
        Transfer.Terms terms = transfer.terms();
        JsonObject json = new JsonObject()
                .put("id", String.valueOf(transfer.id()))
                .put("account", transfer.account())
                .put("type", Fields.word(terms.type()))
                .put("status", Fields.word(transfer.state()))
                .put("asset", terms.asset().symbol())
                .put("amount", terms.asset().text(terms.amount()))
                .put("reference", transfer.reference())
                .put("creationTime", transfer.createdMicros())
                .put("updateTime", transfer.updatedMicros());
        if (!transfer.reason().isEmpty()) {
            json.put("reason", transfer.reason());
        }
        return terms.correctedId() == 0 ? json : json.put("corrects", String.valueOf(terms.correctedId()));
    }

    public static JsonObject balance(Asset asset, Balance balance) {
        return new JsonObject()
                .put("asset", asset.symbol())
                .put("available", asset.text(balance.available()))
                .put("held", asset.text(balance.held()));
    }

    /** An instrument with its steps and phase. */
    public static JsonObject instrument(ListedInstrument instrument) {
        JsonObject json = new JsonObject()
                .put("symbol", instrument.symbol())
                .put("base", instrument.base().symbol())
                .put("quote", instrument.quote().symbol())
                .put("lotSize", instrument.lot().toString())
                .put("makerFeeBps", instrument.makerFeeBps())
                .put("takerFeeBps", instrument.takerFeeBps())
                .put("matchingPolicy", Fields.word(instrument.matchingPolicy()))
                .put("phase", Fields.word(instrument.phase()))
                .put("delisted", instrument.isDelisted());
        return instrument.hasDecimalPrices()
                ? json.put("tickSize", instrument.tick().toString())
                : json;
    }

    /** The documents that a customer has uploaded, without their content. */
    public static JsonArray documents(List<KycDocument> documents) {
        JsonArray array = new JsonArray();
        documents.forEach(document -> array.add(new JsonObject()
                .put("type", document.type())
                .put("country", document.country())
                .put("expires", document.expires())
                .put("fileName", document.fileName())
                .put("bytes", document.bytes())
                .put("sha256", document.sha256())));
        return array;
    }

    private static JsonObject executed(JsonObject json, AccountEvent.Executed executed) {
        ListedInstrument instrument = executed.order().instrument();
        AccountEvent.Fill fill = executed.fill();
        return json.put("match", String.valueOf(executed.match()))
                .put("orderType", OptionDocuments.type(executed.order()))
                .put("price", instrument.tick().text(fill.price()))
                .put("quantity", instrument.lot().text(fill.quantity()))
                .put("remainingQuantity", instrument.lot().text(executed.remaining()))
                .put("value", instrument.quote().text(fill.value()))
                .put("fee", instrument.quote().text(fill.fee()))
                .put("liquidity", Fields.word(executed.liquidity()));
    }

    /** Only members of firms see orders of several accounts side by side. */
    private static void putAccount(JsonObject json, Order order) {
        if (order.account() >= Accounts.FIRST_OF_FIRMS) {
            json.put("account", order.account());
        }
    }

    private static JsonObject putId(JsonObject json, String clientOrderId) {
        return clientOrderId.isEmpty() ? json : json.put("clientOrderId", clientOrderId);
    }

    /** Adds nothing if only the executed quantity is known. */
    private static JsonObject putTrading(JsonObject json, Order order) {
        return order.isTradingKnown()
                ? putTrading(json, order.instrument(), order.filled(), order.value(), order.fee())
                : json;
    }

    static JsonObject putTrading(JsonObject json, ListedInstrument instrument, long filled, long value, long fee) {
        json.put("value", instrument.quote().text(value))
                .put("fee", instrument.quote().text(fee));
        return filled == 0 ? json : json.put("averagePrice", instrument.averagePrice(filled, value));
    }

    static JsonObject putPrice(JsonObject json, String name, ListedInstrument instrument, long ticks) {
        return ticks == 0 ? json : json.put(name, instrument.tick().text(ticks));
    }

    private static JsonObject putReason(JsonObject json, @Nullable CancelReason reason) {
        return reason == null ? json : json.put("cancelReason", Fields.word(reason));
    }
}
