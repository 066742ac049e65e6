package dev.bourse.gateway.backoffice.proposals;

import dev.bourse.gateway.backoffice.store.ProposalStore;
import dev.bourse.gateway.call.Calls;
import dev.bourse.gateway.call.Feature;
import dev.bourse.gateway.call.FeatureContext;
import dev.bourse.gateway.call.RecordedTrades;

/** Keeps a single operator, or the thief of one's session, from moving much money or gaining more rights. */
public final class ProposalsFeature implements Feature {
    private final FeatureContext gateway;
    private final ProposalStore store;
    private final RecordedTrades trades;

    public ProposalsFeature(FeatureContext gateway, ProposalStore store, RecordedTrades trades) {
        this.trades = trades;
        this.gateway = gateway;
        this.store = store;
    }

    @Override
    public void addTo(Calls calls) {
        new SecondOperator(gateway, store).addTo(calls);
        new ProposalCalls(calls, gateway.users(), gateway.exchange(), trades, store, gateway.clock()).addTo();
    }
}
