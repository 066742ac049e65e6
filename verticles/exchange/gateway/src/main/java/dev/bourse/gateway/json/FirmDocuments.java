package dev.bourse.gateway.json;

import dev.bourse.exchange.state.Allocation;
import dev.bourse.gateway.model.Account;
import dev.bourse.gateway.model.Firm;
import dev.bourse.gateway.model.ListedInstrument;
import dev.bourse.gateway.model.ReadModel;
import dev.bourse.platform.api.Api;
import dev.bourse.platform.request.Fields;
import java.util.List;

/** The JSON documents of firms, their members and their allocations. */
public final class FirmDocuments {
    private FirmDocuments() {}

    public static Api.Firm firm(Firm firm) {
        return new Api.Firm()
                .firm(firm.id())
                .name(firm.name())
                .accounts(firm.accounts().size())
                .maxAccounts(firm.maxAccounts())
                .killed(firm.isKilled());
    }

    /** An account without its balances. */
    public static Api.FirmAccount summary(Account account) {
        Api.FirmAccount json = new Api.FirmAccount().account(account.id());
        if (account.isFirm()) {
            json.name(account.name()).firm(account.id());
        } else if (account.firm() != 0) {
            json.name(account.name()).firm(account.firm()).block(account.isBlock());
        }
        return json.verification(Fields.wireName(account.kyc()))
                .killed(account.isKilled())
                .closed(account.isClosed());
    }

    static List<Api.Unallocated> unallocated(Account account, ReadModel model) {
        return model.firms().unallocated(account).stream()
                .map(portion -> portion(portion, model))
                .toList();
    }

    public static Api.Allocation allocation(Allocation allocation, ReadModel model) {
        return new Api.Allocation()
                .id(String.valueOf(allocation.id()))
                .reference(allocation.reference())
                .firm(model.firms().firmOf(allocation.account()))
                .account(allocation.account())
                .receiver(allocation.receiver())
                .status(allocation.state())
                .with(portion(allocation.portion(), model));
    }

    private static Api.Unallocated portion(Allocation.Portion portion, ReadModel model) {
        ListedInstrument instrument = model.instrument(portion.instrument()).orElseThrow();
        Api.Unallocated json = new Api.Unallocated()
                .symbol(instrument.symbol())
                .side(portion.buy() ? "buy" : "sell")
                .quantity(instrument.lot().text(portion.lots()))
                .value(instrument.quote().text(portion.value()))
                .fee(instrument.quote().text(portion.fee()));
        return portion.lots() == 0 ? json : json.averagePrice(instrument.averagePrice(portion.lots(), portion.value()));
    }
}
