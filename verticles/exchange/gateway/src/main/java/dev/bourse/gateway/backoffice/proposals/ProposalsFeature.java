package dev.bourse.gateway.backoffice.proposals;

import dev.bourse.admin.call.Calls;
import dev.bourse.admin.call.Feature;
import dev.bourse.gateway.backoffice.store.ProposalStore;
import dev.bourse.gateway.call.FeatureContext;
import dev.bourse.gateway.call.RecordedTrades;
import dev.bourse.platform.request.Call;
import java.util.Map;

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
        Map<Call, WorstCase> guarded = WorstCase.ofGuardedCalls(calls.contract());
        ProposalFacts facts = new ProposalFacts(calls, gateway.exchange());
        new SecondOperator(gateway, store, facts).addTo(calls, guarded);
        new ProposalCalls(calls, gateway, trades, store, guarded, facts).addTo();
    }
}
