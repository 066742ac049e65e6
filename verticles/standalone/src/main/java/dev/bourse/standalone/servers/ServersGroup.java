package dev.bourse.standalone.servers;

import dev.bourse.classification.python.PythonOptions;
import dev.bourse.classification.registry.PayloadFolder;
import dev.bourse.platform.cluster.Node;
import dev.bourse.platform.config.Settings;
import dev.bourse.platform.config.store.ConfigurationOptions;
import dev.bourse.platform.launch.Group;
import dev.bourse.platform.process.FreePorts;
import dev.bourse.servers.EmbeddedPostgres;
import dev.bourse.servers.EmbeddedRedis;
import io.vertx.core.Future;
import java.nio.file.Path;
import java.util.Optional;

/**
 * Redis and PostgreSQL for {@code ./bourse run}. Each is started unless the settings name another server. It must be
 * the first group, so that the others find the addresses in the settings. They wait for the servers themselves.
 */
public final class ServersGroup implements Group {
    private volatile Optional<EmbeddedRedis> redis = Optional.empty();
    private volatile Optional<EmbeddedPostgres> postgres = Optional.empty();
    private volatile Optional<AutomaticRefill> refill = Optional.empty();

    @Override
    public String name() {
        return "servers";
    }

    /** Starts Redis, because it has the configuration of all groups. */
    @Override
    public void prepare(Settings settings) {
        if (settings.secret("redis.url").isEmpty()) {
            EmbeddedRedis own = EmbeddedRedis.at(redisFolder(settings), FreePorts.tcp());
            redis = Optional.of(own);
            own.start().keepRunning();
            provide(settings, "redis.url", own.url());
            // Only this user has the Redis password, so no other user can store a Python engine there.
            settings.provide(PythonOptions.ALLOWED, "true");
        }
        if (EmbeddedPostgres.KEYS.stream().allMatch(key -> settings.secret(key).isEmpty())) {
            EmbeddedPostgres own = EmbeddedPostgres.at(postgresFolder(settings), FreePorts.tcp());
            own.settings().forEach((key, url) -> provide(settings, key, url));
            postgres = Optional.of(own);
        }
        ConfigurationOptions shared = ConfigurationOptions.from(settings);
        refill = shared.redis()
                .map(address -> new AutomaticRefill(address, shared.copy(), PayloadFolder.path(settings)));
        refill.ifPresent(AutomaticRefill::runOnce);
    }

    @Override
    public void check(Settings settings) {
        redisFolder(settings);
        postgresFolder(settings);
        settings.secret("redis.url");
        EmbeddedPostgres.KEYS.forEach(settings::secret);
    }

    private static Path redisFolder(Settings settings) {
        return settings.path("redis.folder", Path.of("data", "redis"));
    }

    private static Path postgresFolder(Settings settings) {
        return settings.path("database.folder", Path.of("data", "postgres"));
    }

    private static void provide(Settings settings, String key, String url) {
        settings.provide(key, url);
        // Reads it again, so that the printed settings name the source.
        settings.secret(key);
    }

    @Override
    public Future<?> deploy(Node node, Settings settings) {
        refill.ifPresent(AutomaticRefill::repeat);
        return node.vertx()
                .executeBlocking(() -> postgres.map(own -> own.start().keepRunning()), false);
    }

    /** The servers end only now, because the other groups use them while they stop. */
    @Override
    public void release() {
        refill.ifPresent(AutomaticRefill::close);
        postgres.ifPresent(EmbeddedPostgres::close);
        redis.ifPresent(EmbeddedRedis::close);
    }
}
