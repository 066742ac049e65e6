package dev.bourse.standalone.servers;

import dev.bourse.classification.registry.RedisRefill;
import dev.bourse.platform.launch.Application;
import dev.bourse.platform.redis.RedisAddress;
import dev.bourse.platform.redis.RedisLink;
import dev.bourse.platform.telemetry.Logging;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Refills Redis from this process's files. It has its own Vert.x, because it first runs before the process has one. */
final class AutomaticRefill {
    private static final Logger LOG = LoggerFactory.getLogger(AutomaticRefill.class);
    private static final long INTERVAL_MILLIS = 5_000;

    private final Vertx vertx =
            Vertx.vertx(new VertxOptions().setEventLoopPoolSize(1).setWorkerPoolSize(1));
    private final RedisLink redis;
    private final Path copy;
    private final Path payloads;
    private List<String> reported = List.of();

    AutomaticRefill(RedisAddress address, Path copy, Path payloads) {
        Logging.muteConnections();
        this.redis = RedisLink.open(vertx, address, Duration.ofSeconds(30), opened -> Future.succeededFuture());
        this.copy = copy;
        this.payloads = payloads;
    }

    /** Refills before the gateway checks its stores. {@link #repeat} retries and reports a failure. Blocks. */
    void runOnce() {
        if (Files.exists(copy)) {
            redis.connected(Duration.ofSeconds(2))
                    .compose(connected -> refill(line -> Application.tell("Redis had lost data: " + line)))
                    .otherwiseEmpty()
                    .await();
        }
    }

    /** Keeps refilling until {@link #close}. The link reports its own outages. */
    void repeat() {
        vertx.setTimer(
                INTERVAL_MILLIS,
                due -> refill(line -> LOG.warn("Redis had lost data: {}", line))
                        .otherwise(failure -> redis.isConnected() ? List.of(failure.toString()) : List.of())
                        .onSuccess(errors -> {
                            if (!errors.equals(reported)) {
                                errors.forEach(error -> LOG.error("the automatic Redis refill failed: {}", error));
                            }
                            reported = errors;
                            repeat();
                        }));
    }

    void close() {
        vertx.close();
    }

    private Future<List<String>> refill(Consumer<String> out) {
        return new RedisRefill(vertx, redis, out)
                .addFiles(Optional.of(copy), Optional.of(payloads))
                .compose(RedisRefill::write);
    }
}
