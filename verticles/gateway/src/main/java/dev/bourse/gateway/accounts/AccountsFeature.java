package dev.bourse.gateway.accounts;

import dev.bourse.gateway.call.Calls;
import dev.bourse.gateway.call.Feature;
import dev.bourse.gateway.call.FeatureContext;
import dev.bourse.gateway.port.DocumentStore;
import dev.bourse.gateway.users.UserChanges;

/** Accounts with their verification and limits, and the transfers of money and shares. */
public final class AccountsFeature implements Feature {
    private final FeatureContext gateway;
    private final UserChanges changes;
    private final DocumentStore documents;

    public AccountsFeature(FeatureContext gateway, UserChanges changes, DocumentStore documents) {
        this.gateway = gateway;
        this.changes = changes;
        this.documents = documents;
    }

    @Override
    public void addTo(Calls calls) {
        new AccountCalls(gateway.exchange(), gateway.users(), gateway.accounts(), changes, gateway.clock())
                .addTo(calls);
        new DocumentCalls(gateway.vertx(), gateway.users(), documents).addTo(calls);
        new TransferCalls(gateway.exchange(), gateway.accounts()).addTo(calls);
    }
}
