package dev.bourse.admin.console;

import dev.bourse.admin.call.AdminContext;
import dev.bourse.admin.call.Calls;
import dev.bourse.admin.call.Feature;
import dev.bourse.platform.config.store.ConfigurationService;
import dev.bourse.platform.management.ProcessSurvey;
import dev.bourse.platform.redis.RedisLink;
import java.util.Optional;

/** The operator's console: configuration, engine deployment and processes. */
public record ConsoleFeature(AdminContext admin, Optional<RedisLink> redis, ProcessSurvey survey) implements Feature {
    @Override
    public void addTo(Calls calls) {
        new ConfigurationCalls(redis.map(
                        link -> new ConfigurationService(admin.vertx(), link, admin.clock(), Optional.empty())))
                .addTo(calls);
        new DeploymentCalls(survey).addTo(calls);
        new SystemCalls(admin.vertx(), survey, redis, admin.clock()).addTo(calls);
    }
}
