package dev.bourse.gateway.backoffice.store;

import dev.bourse.admin.store.AdminStores;

/** All that a gateway keeps outside the exchange. Used on the gateway's context. */
public interface GatewayStores extends AdminStores {

    /** The files of identity documents. */
    DocumentStore documents();

    /** The calls that wait for a second operator. */
    ProposalStore proposals();

    /** Where withdrawals go. */
    DestinationStore destinations();

    /** When webhooks are due. */
    DeliveryStore deliveries();

    /** The orders that algorithms execute. */
    ParentStore parents();
}
