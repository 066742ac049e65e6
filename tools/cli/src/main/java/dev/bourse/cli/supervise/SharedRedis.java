package dev.bourse.cli.supervise;

import dev.bourse.platform.config.Settings;
import dev.bourse.platform.config.StartFailure;
import dev.bourse.platform.process.FreePorts;
import dev.bourse.platform.redis.RedisAddress;
import dev.bourse.servers.EmbeddedRedis;
import java.nio.file.Path;
import java.util.Optional;

/**
 * The Redis server that all processes of a cluster share.
 *
 * @param url the address in the settings, with its password. Empty if the supervisor starts a server
 * @param folder the folder of a server that the supervisor starts
 */
record SharedRedis(Optional<String> url, Path folder) {
    /** Reads the settings. An invalid address becomes a fault. */
    static SharedRedis from(Settings settings) {
        RedisAddress.from(settings);
        return new SharedRedis(settings.secret("redis.url"), settings.path("redis.folder", Path.of("data", "redis")));
    }

    /**
     * Starts a server if the settings name none.
     *
     * @throws StartFailure if it cannot be started
     */
    Optional<EmbeddedRedis> start() {
        return url.isPresent()
                ? Optional.empty()
                : Optional.of(EmbeddedRedis.at(folder, FreePorts.tcp()).start().keepRunning());
    }
}
