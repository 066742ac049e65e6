package dev.bourse.gateway.backoffice.accounts;

import dev.bourse.admin.call.Calls;
import dev.bourse.admin.call.Feature;
import dev.bourse.admin.users.UserChanges;
import dev.bourse.gateway.backoffice.store.DestinationStore;
import dev.bourse.gateway.backoffice.store.GatewayStores;
import dev.bourse.gateway.backoffice.webhooks.ServiceOptions;
import dev.bourse.gateway.backoffice.webhooks.Webhooks;
import dev.bourse.gateway.call.FeatureContext;

/** Accounts with their verification and limits, the transfers of money and shares, and the services for both. */
public final class AccountsFeature implements Feature {
    private final FeatureContext gateway;
    private final UserChanges changes;
    private final DestinationStore destinations;
    private final Payees payees;
    private final DocumentCalls documents;
    private final TransferCalls transfers;
    private final Webhooks toBank;
    private final Webhooks toIdentityService;
    private final Payments payments;
    private final IdentityChecks checks;

    public AccountsFeature(
            FeatureContext gateway,
            UserChanges changes,
            GatewayStores stores,
            ServiceOptions.BankAndIdentity services,
            long maxUnverifiedBytes) {
        this.gateway = gateway;
        this.changes = changes;
        destinations = stores.destinations();
        payees = new Payees(gateway, destinations);
        documents = new DocumentCalls(gateway.vertx(), gateway.users(), stores.documents(), maxUnverifiedBytes);
        toBank = new Webhooks(gateway, services.bank(), stores.deliveries());
        toIdentityService = new Webhooks(gateway, services.identity(), stores.deliveries());
        transfers = new TransferCalls(gateway.exchange(), gateway.accounts(), payees, toBank.isConnected());
        payments = new Payments(gateway.exchange(), transfers, payees, toBank);
        checks = new IdentityChecks(gateway, changes, documents);
    }

    @Override
    public void addTo(Calls calls) {
        new AccountCalls(gateway, changes, payees, checks).addTo(calls);
        new FeeCalls(gateway).addTo(calls);
        new AttachmentCalls(gateway, changes, payees).addTo(calls);
        new DestinationCalls(gateway, destinations).addTo(calls);
        new FreezeCalls(gateway.exchange(), gateway.accounts()).addTo(calls);
        new MarginCalls(gateway.exchange(), gateway.accounts()).addTo(calls);
        documents.addTo(calls);
        transfers.addTo(calls);
        payments.addTo(calls);
        checks.addTo(calls);
    }

    /** Begins to send webhooks, and to watch margin. */
    @Override
    public void start() {
        new MarginWatch(gateway.exchange(), gateway.telemetry()).start(gateway.vertx());
        toBank.start(payments);
        toIdentityService.start(checks);
    }
}
