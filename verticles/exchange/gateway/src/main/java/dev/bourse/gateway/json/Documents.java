package dev.bourse.gateway.json;

import static dev.bourse.platform.api.ApiDocument.unlessEmpty;

import dev.bourse.admin.identity.KycDocument;
import dev.bourse.gateway.model.Account;
import dev.bourse.gateway.model.Asset;
import dev.bourse.gateway.model.Balance;
import dev.bourse.gateway.model.ListedInstrument;
import dev.bourse.gateway.model.ReadModel;
import dev.bourse.gateway.model.Transfer;
import dev.bourse.platform.api.Api;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The JSON documents of the API. Prices, quantities and amounts are decimal texts. Ids are texts, because they can
 * exceed the numbers of a browser. Times are microseconds since 1970 UTC.
 */
public final class Documents {
    private Documents() {}

    /** An account with its status. */
    public static Api.Account account(Account account, ReadModel model) {
        List<Api.Balance> balances = new ArrayList<>();
        (account.isFirm() ? model.firms().get(account.id()).balances() : account.balances())
                .forEach((id, balance) -> model.asset(id).ifPresent(asset -> balances.add(balance(asset, balance))));
        Api.Account json = new Api.Account().with(FirmDocuments.summary(account));
        if (account.isBlock()) {
            json.unallocated(FirmDocuments.unallocated(account, model));
        }
        json.withdrawalsFrozen(account.isFrozen());
        model.loans().status(account.id()).map(MarginDocuments::margin).ifPresent(json::margin);
        RuleDocuments.feeSchedule(account, model).ifPresent(json::feeSchedule);
        return json.balances(balances).sequence(model.applied());
    }

    /** A deposit or a withdrawal. */
    public static Api.Transfer transfer(Transfer transfer) {
        Transfer.Terms terms = transfer.terms();
        return new Api.Transfer()
                .id(String.valueOf(transfer.id()))
                .account(transfer.account())
                .type(terms.type())
                .status(transfer.state())
                .asset(terms.asset().symbol())
                .amount(terms.asset().text(terms.amount()))
                .reference(transfer.reference())
                .creationTime(transfer.createdMicros())
                .updateTime(transfer.updatedMicros())
                .destinationId(id(terms.destinationId()))
                .cost(transfer.cost().orElse(null))
                .reason(unlessEmpty(transfer.reason()))
                .corrects(id(terms.correctedId()));
    }

    /** The id 0 means none, so its field is left out. */
    private static @Nullable String id(long id) {
        return id == 0 ? null : String.valueOf(id);
    }

    public static Api.Balance balance(Asset asset, Balance balance) {
        return new Api.Balance()
                .asset(asset.symbol())
                .available(asset.text(balance.available()))
                .held(asset.text(balance.held()));
    }

    /** An instrument with its steps and phase. */
    public static Api.Instrument instrument(ListedInstrument instrument, ReadModel model, boolean prefunded) {
        Api.Instrument json = new Api.Instrument()
                .symbol(instrument.symbol())
                .base(instrument.base().symbol())
                .quote(instrument.quote().symbol())
                .lotSize(instrument.lot().toString())
                .with(RuleDocuments.fees(instrument))
                .matchingPolicy(instrument.matchingPolicy())
                .margin(MarginDocuments.instrument(instrument, model.loans(), prefunded))
                .phase(instrument.phase())
                .delisted(instrument.isDelisted());
        if (!instrument.formerSymbols().isEmpty()) {
            json.formerSymbols(instrument.formerSymbols());
        }
        if (!instrument.hasDecimalPrices()) {
            return json;
        }
        json.with(RuleDocuments.ticks(instrument.tickSizes()));
        return instrument.countsInTickSize()
                ? json
                : json.priceUnit(instrument.tick().toString()).tickDivisor(instrument.tickDivisor());
    }

    /** The documents that a customer has uploaded, without their content. */
    public static List<Api.DocumentKept> documents(List<KycDocument> documents) {
        return documents.stream()
                .map(document -> new Api.DocumentKept()
                        .type(document.type())
                        .country(document.country())
                        .expires(document.expires())
                        .fileName(document.fileName())
                        .bytes(document.bytes())
                        .sha256(document.sha256()))
                .toList();
    }
}
