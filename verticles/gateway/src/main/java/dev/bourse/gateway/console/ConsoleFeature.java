package dev.bourse.gateway.console;

import dev.bourse.gateway.call.Calls;
import dev.bourse.gateway.call.Feature;
import dev.bourse.gateway.call.FeatureContext;
import dev.bourse.platform.config.store.ConfigurationService;
import dev.bourse.platform.management.ProcessSurvey;
import dev.bourse.platform.redis.RedisLink;
import java.util.Optional;

/** What the operator's console shows and changes: the running processes and their shared configuration. */
public final class ConsoleFeature implements Feature {
    private final FeatureContext gateway;
    private final Optional<RedisLink> redis;
    private final ProcessSurvey survey;

    public ConsoleFeature(FeatureContext gateway, Optional<RedisLink> redis, ProcessSurvey survey) {
        this.gateway = gateway;
        this.redis = redis;
        this.survey = survey;
    }

    @Override
    public void addTo(Calls calls) {
        new ConfigurationCalls(redis.map(
                        link -> new ConfigurationService(gateway.vertx(), link, gateway.clock(), Optional.empty())))
                .addTo(calls);
        new SystemCalls(gateway.vertx(), survey, redis, gateway.clock()).addTo(calls);
    }
}
