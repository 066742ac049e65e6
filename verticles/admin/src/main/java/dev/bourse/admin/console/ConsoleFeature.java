package dev.bourse.admin.console;

import dev.bourse.admin.call.Calls;
import dev.bourse.admin.call.Feature;
import dev.bourse.gateway.backoffice.console.FixSessionCalls;
import dev.bourse.gateway.backoffice.console.OverviewCalls;
import dev.bourse.gateway.backoffice.store.ProposalStore;
import dev.bourse.gateway.call.FeatureContext;
import dev.bourse.platform.config.store.ConfigurationService;
import dev.bourse.platform.management.ProcessSurvey;
import dev.bourse.platform.redis.RedisLink;
import java.util.Optional;

/** What the operator's console shows and changes: what waits, FIX sessions, processes and configuration. */
public final class ConsoleFeature implements Feature {
    private final FeatureContext gateway;
    private final Optional<RedisLink> redis;
    private final ProcessSurvey survey;
    private final ProposalStore proposals;

    public ConsoleFeature(
            FeatureContext gateway, Optional<RedisLink> redis, ProcessSurvey survey, ProposalStore proposals) {
        this.gateway = gateway;
        this.redis = redis;
        this.survey = survey;
        this.proposals = proposals;
    }

    @Override
    public void addTo(Calls calls) {
        new ConfigurationCalls(redis.map(
                        link -> new ConfigurationService(gateway.vertx(), link, gateway.clock(), Optional.empty())))
                .addTo(calls);
        new OverviewCalls(gateway, proposals).addTo(calls);
        new FixSessionCalls(survey).addTo(calls);
        new DeploymentCalls(survey).addTo(calls);
        new SystemCalls(gateway.vertx(), survey, redis, gateway.clock()).addTo(calls);
    }
}
