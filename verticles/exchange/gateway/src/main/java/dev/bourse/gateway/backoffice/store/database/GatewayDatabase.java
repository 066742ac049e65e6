package dev.bourse.gateway.backoffice.store.database;

import dev.bourse.admin.store.database.AdminDatabase;
import dev.bourse.database.Database;
import dev.bourse.gateway.backoffice.store.DeliveryStore;
import dev.bourse.gateway.backoffice.store.DestinationStore;
import dev.bourse.gateway.backoffice.store.DocumentStore;
import dev.bourse.gateway.backoffice.store.GatewayStores;
import dev.bourse.gateway.backoffice.store.MarketStore;
import dev.bourse.gateway.backoffice.store.ParentStore;
import dev.bourse.gateway.backoffice.store.ProposalStore;
import dev.bourse.platform.access.Secret;
import dev.bourse.platform.time.Clock;
import io.vertx.core.Future;
import io.vertx.sqlclient.Tuple;
import java.time.Duration;

/** Adds the exchange's tables to those of the admin group. Runs on the gateway's context. */
public final class GatewayDatabase extends AdminDatabase implements GatewayStores {
    private final DatabaseDocumentStore documents;
    private final DatabaseProposalStore proposals;
    private final DestinationStore destinations;

    public GatewayDatabase(
            Database database, Secret secret, String run, int maxSignatures, Duration auditRetention, Clock clock) {
        super(database, secret, run, maxSignatures, auditRetention, clock);
        destinations = new DatabaseDestinationStore(tables, secret);
        proposals = new DatabaseProposalStore(tables, secret, clock);
        documents = new DatabaseDocumentStore(database.vertx(), tables, secret);
    }

    @Override
    public DocumentStore documents() {
        return documents;
    }

    @Override
    public ProposalStore proposals() {
        return proposals;
    }

    @Override
    public DestinationStore destinations() {
        return destinations;
    }

    @Override
    public DeliveryStore deliveries() {
        return new DatabaseDeliveryStore(tables, clock);
    }

    public MarketStore market() {
        return new DatabaseMarketStore(tables, address);
    }

    @Override
    public ParentStore parents() {
        return new DatabaseParentStore(tables);
    }

    @Override
    public Future<?> deleteExpired() {
        long now = clock.retentionMillis();
        return Future.join(
                super.deleteExpired(),
                tables.execute(DatabaseDeliveryStore.DELETE_OLD, Tuple.of(now)),
                tables.execute(DatabaseParentStore.DELETE_OLD, Tuple.of((now - auditRetention.toMillis()) * 1_000)),
                proposals.clean());
    }
}
