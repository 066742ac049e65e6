package dev.bourse.gateway.json;

import dev.bourse.exchange.account.Accounts;
import dev.bourse.gateway.model.AccountEvent;
import dev.bourse.gateway.model.BalanceEvent;
import dev.bourse.gateway.model.EventCursor;
import dev.bourse.platform.api.Api;
import java.util.Objects;

/** The private stream as JSON. An event of an order carries the balances that it has changed, so it stays one event. */
public final class EventDocuments {
    private EventDocuments() {}

    /** The effect of one output on an account. */
    public static Api.AccountEvent of(EventCursor.Entry entry) {
        AccountEvent ofOrder = entry.ofOrder();
        BalanceEvent ofBalances = entry.ofBalances();
        Api.AccountEvent json =
                ofOrder == null ? alone(Objects.requireNonNull(ofBalances)) : OrderDocuments.event(ofOrder);
        if (ofBalances != null) {
            json.balances(
                    ofBalances.balances().stream().map(EventDocuments::balance).toList());
        }
        return json;
    }

    private static Api.AccountEvent alone(BalanceEvent event) {
        Api.AccountEvent json =
                new Api.AccountEvent().sequence(event.sequence()).time(event.timeMicros());
        if (!event.margin().isEmpty()) {
            return json.event("margin")
                    .account(event.account())
                    .margin(MarginDocuments.margin(event.margin().getFirst()));
        }
        json.event("balance").cause(event.cause());
        return event.account() >= Accounts.FIRST_OF_FIRMS ? json.account(event.account()) : json;
    }

    private static Api.Balance balance(BalanceEvent.Amounts amounts) {
        return new Api.Balance()
                .asset(amounts.asset().symbol())
                .available(amounts.asset().text(amounts.available()))
                .held(amounts.asset().text(amounts.held()));
    }
}
