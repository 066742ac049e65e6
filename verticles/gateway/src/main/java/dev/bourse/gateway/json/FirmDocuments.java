package dev.bourse.gateway.json;

import dev.bourse.exchange.state.Allocation;
import dev.bourse.gateway.identity.FirmMembership;
import dev.bourse.gateway.model.Account;
import dev.bourse.gateway.model.Firm;
import dev.bourse.gateway.model.ListedInstrument;
import dev.bourse.gateway.model.ReadModel;
import dev.bourse.gateway.order.Fields;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;

/** The JSON documents of firms, their members and their allocations. */
public final class FirmDocuments {
    private FirmDocuments() {}

    public static JsonObject firm(Firm firm) {
        return new JsonObject()
                .put("firm", firm.id())
                .put("name", firm.name())
                .put("accounts", firm.accounts().size())
                .put("maxAccounts", firm.maxAccounts())
                .put("killed", firm.isKilled());
    }

    /** An account without its balances. */
    public static JsonObject summary(Account account) {
        JsonObject json = new JsonObject().put("account", account.id());
        if (account.isFirm()) {
            json.put("name", account.name()).put("firm", account.id());
        } else if (account.firm() != 0) {
            json.put("name", account.name()).put("firm", account.firm()).put("block", account.isBlock());
        }
        return json.put("verification", Fields.word(account.kyc()))
                .put("killed", account.isKilled())
                .put("closed", account.isClosed());
    }

    /** The firm and the role of a member. */
    public static JsonObject membership(FirmMembership member) {
        JsonObject json = new JsonObject().put("firm", member.firm()).put("role", Fields.word(member.role()));
        return member.accounts().isEmpty()
                ? json
                : json.put(
                        "accounts",
                        new JsonArray(member.accounts().stream().sorted().toList()));
    }

    static JsonArray unallocated(Account account, ReadModel model) {
        return new JsonArray(model.firms().unallocated(account).stream()
                .map(portion -> portion(portion, model))
                .toList());
    }

    public static JsonObject allocation(Allocation allocation, ReadModel model) {
        return new JsonObject()
                .put("id", String.valueOf(allocation.id()))
                .put("reference", allocation.reference())
                .put("firm", model.firms().firmOf(allocation.account()))
                .put("account", allocation.account())
                .put("receiver", allocation.receiver())
                .put("status", Fields.word(allocation.state()))
                .mergeIn(portion(allocation.portion(), model));
    }

    private static JsonObject portion(Allocation.Portion portion, ReadModel model) {
        ListedInstrument instrument = model.instrument(portion.instrument()).orElseThrow();
        JsonObject json = new JsonObject()
                .put("symbol", instrument.symbol())
                .put("side", portion.buy() ? "buy" : "sell")
                .put("quantity", instrument.lot().text(portion.lots()));
        return OrderDocuments.putTrading(json, instrument, portion.lots(), portion.value(), portion.fee());
    }
}
