package dev.bourse.gateway.backoffice.console;

import dev.bourse.admin.call.Calls;
import dev.bourse.admin.call.Feature;
import dev.bourse.gateway.backoffice.store.ProposalStore;
import dev.bourse.gateway.call.FeatureContext;
import dev.bourse.platform.management.ProcessSurvey;

/** The console's view of trading: pending work and FIX sessions. */
public record TradingConsoleFeature(FeatureContext gateway, ProcessSurvey survey, ProposalStore proposals)
        implements Feature {
    @Override
    public void addTo(Calls calls) {
        new OverviewCalls(gateway, proposals).addTo(calls);
        new FixSessionCalls(survey).addTo(calls);
    }
}
