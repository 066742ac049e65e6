package dev.bourse.gateway.json;

import dev.bourse.gateway.identity.KycDocument;
import dev.bourse.gateway.model.Account;
import dev.bourse.gateway.model.Asset;
import dev.bourse.gateway.model.Balance;
import dev.bourse.gateway.model.ListedInstrument;
import dev.bourse.gateway.model.ReadModel;
import dev.bourse.gateway.model.Transfer;
import dev.bourse.gateway.order.Fields;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.List;

/**
 * The JSON documents of the API. Prices, quantities and amounts are decimal texts. Ids are texts, because they can
 * exceed the numbers of a browser. Times are microseconds since 1970 UTC.
 */
public final class Documents {
    private Documents() {}

    /** An account with its status. */
    public static JsonObject account(Account account, ReadModel model) {
        JsonArray balances = new JsonArray();
        (account.isFirm() ? model.firms().get(account.id()).balances() : account.balances())
                .forEach((id, balance) -> model.asset(id).ifPresent(asset -> balances.add(balance(asset, balance))));
        JsonObject json = FirmDocuments.summary(account);
        if (account.isBlock()) {
            json.put("unallocated", FirmDocuments.unallocated(account, model));
        }
        json.put("withdrawalsFrozen", account.isFrozen());
        ShortDocuments.put(json, account, model);
        RuleDocuments.feeSchedule(account, model).ifPresent(schedule -> json.put("feeSchedule", schedule));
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
        if (terms.destinationId() != 0) {
            json.put("destinationId", String.valueOf(terms.destinationId()));
        }
        transfer.cost().ifPresent(cost -> json.put("cost", cost));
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
                .mergeIn(RuleDocuments.fees(instrument.fees()))
                .put("matchingPolicy", Fields.word(instrument.matchingPolicy()))
                .put("phase", Fields.word(instrument.phase()))
                .put("delisted", instrument.isDelisted());
        if (!instrument.formerSymbols().isEmpty()) {
            json.put("formerSymbols", new JsonArray(instrument.formerSymbols()));
        }
        if (!instrument.hasDecimalPrices()) {
            return json;
        }
        json.mergeIn(new JsonObject(instrument.tickSizes().fields()));
        return instrument.countsInTickSize()
                ? json
                : json.put("priceUnit", instrument.tick().toString()).put("tickDivisor", instrument.tickDivisor());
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
}
